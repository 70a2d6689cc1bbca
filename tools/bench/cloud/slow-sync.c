// A library for LD_PRELOAD. While the file SWITCH_FILE exists, each sync blocks its thread for
// SYNC_US microseconds longer, as it would on a cloud's volume. cloud.ts defines both macros.

#include <sys/syscall.h>
#include <unistd.h>

static void delay(void) {
  if (access(SWITCH_FILE, F_OK) == 0) usleep(SYNC_US);
}

int fsync(int fd) {
  delay();
  return syscall(SYS_fsync, fd);
}

int fdatasync(int fd) {
  delay();
  return syscall(SYS_fdatasync, fd);
}
