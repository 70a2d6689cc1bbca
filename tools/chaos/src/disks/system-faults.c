// A library for LD_PRELOAD that gives one process a hung disk, slow syncs, a file system without
// direct I/O, or a wrong wall clock. It works below the runtime, so Node and Java get the same
// fault. See system-faults.ts.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

// The layout of the file through which system-faults.ts controls this process.
struct control {
  volatile int32_t is_hung;
  volatile int32_t sync_delay_ms;
  volatile int32_t clock_offset_seconds;
  volatile int32_t affected_calls;
  char directory[4096];
};

static struct control no_faults;
static struct control *control = &no_faults;
static int refuses_direct_io;

__attribute__((constructor)) static void map_control_file(void) {
  refuses_direct_io = getenv("CHAOS_NO_DIRECT_IO") != NULL;
  char path[4096];
  snprintf(path, sizeof path, "%s/%d", getenv("CHAOS_CONTROL_DIRECTORY"), getpid());
  int file = open(path, O_RDWR | O_CREAT | O_TRUNC, 0600);
  if (file < 0 || ftruncate(file, sizeof *control) != 0) abort();
  control = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (control == MAP_FAILED) abort();
  close(file);
}

static void wait_for_disk(int file, int delay_ms) {
  if (!control->is_hung && delay_ms == 0) return;
  char link[64], path[4096] = {0};
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  if (readlink(link, path, sizeof path - 1) < 0) return;
  if (strncmp(path, control->directory, strlen(control->directory)) != 0) return;
  control->affected_calls++;
  usleep(delay_ms * 1000);
  while (control->is_hung) usleep(20000);
}

// A write to a file that was opened with O_DSYNC includes a sync.
static int write_delay_ms(int file) {
  int delay_ms = control->sync_delay_ms;
  return delay_ms != 0 && (fcntl(file, F_GETFL) & O_DSYNC) ? delay_ms : 0;
}

static int clock_offset(void) {
  int seconds = control->clock_offset_seconds;
  if (seconds != 0) control->affected_calls++;
  return seconds;
}

#define FIND_ORIGINAL(name)          \
  static __typeof__(name) *original; \
  if (original == NULL) original = dlsym(RTLD_NEXT, #name)

#define DISK_CALL(type, name, parameters, arguments, delay_ms) \
  type name parameters {                                       \
    FIND_ORIGINAL(name);                                       \
    if (refuses_direct_io && (fcntl(fd, F_GETFL) & O_DIRECT)) { \
      errno = EINVAL;                                          \
      return -1;                                               \
    }                                                          \
    wait_for_disk(fd, delay_ms);                               \
    return original arguments;                                 \
  }

DISK_CALL(int, fsync, (int fd), (fd), control->sync_delay_ms)
DISK_CALL(int, fdatasync, (int fd), (fd), control->sync_delay_ms)

#define WRITE_CALL(name, parameters, arguments) \
  DISK_CALL(ssize_t, name, parameters, arguments, write_delay_ms(fd))

WRITE_CALL(write, (int fd, const void *b, size_t n), (fd, b, n))
WRITE_CALL(writev, (int fd, const struct iovec *v, int n), (fd, v, n))
WRITE_CALL(pwrite, (int fd, const void *b, size_t n, off_t at), (fd, b, n, at))
WRITE_CALL(pwrite64, (int fd, const void *b, size_t n, off64_t at), (fd, b, n, at))
WRITE_CALL(pwritev64, (int fd, const struct iovec *v, int n, off64_t at), (fd, v, n, at))

int clock_gettime(clockid_t clock, struct timespec *time) {
  FIND_ORIGINAL(clock_gettime);
  int result = original(clock, time);
  if (result == 0 && clock == CLOCK_REALTIME) time->tv_sec += clock_offset();
  return result;
}

int gettimeofday(struct timeval *time, void *zone) {
  FIND_ORIGINAL(gettimeofday);
  int result = original(time, zone);
  if (result == 0) time->tv_sec += clock_offset();
  return result;
}
