// For tests and simulators, which alone load it: the ports' exams and their models in memory, and
// what finds bytes of the journal to damage.

export { type ExamCase, filesExam } from "./contract/files-exam.ts";
export * from "./contract/key-value-exam.ts";
export * from "./contract/random-files.ts";
export * from "./contract/random-key-value.ts";
export { readCheckpoint } from "./journal/checkpoint.ts";
export { type ScannedGroup, scanJournal } from "./journal/journal-scan.ts";
export { type FileOperation, MemoryFiles } from "./memory/memory-files.ts";
export * from "./memory/memory-key-value.ts";
