// Creates the TUN device "slow", and returns each packet that it receives to the kernel after
// ONE_WAY_US microseconds. This replaces netem, which many virtual machines lack. The program
// prints a line when the device exists, and ends when its stdin is closed.

#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

// While the queue is full, further packets wait in the device.
enum { PACKETS_MAX = 512, PACKET_BYTES_MAX = 66000 };

static struct packet {
  int64_t due_us;
  ssize_t length;
  char bytes[PACKET_BYTES_MAX];
} queue[PACKETS_MAX];

static int64_t now_us(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * INT64_C(1000000) + now.tv_nsec / 1000;
}

static int open_device(void) {
  int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  struct ifreq request = {.ifr_name = "slow", .ifr_flags = IFF_TUN | IFF_NO_PI | IFF_VNET_HDR};
  if (device < 0 || ioctl(device, TUNSETIFF, &request) < 0) err(1, "Cannot create a TUN device");
  // With these offloads, the kernel neither splits packets nor computes their checksums.
  if (ioctl(device, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4) < 0) err(1, "Cannot set offloads");
  return device;
}

int main(void) {
  int device = open_device();
  if (sched_setscheduler(0, SCHED_FIFO, &(struct sched_param){.sched_priority = 1}) < 0) {
    warn("Busy cores will lengthen the round trip, because real-time priority was refused");
  }
  puts("ready");
  fflush(stdout);
  for (uint64_t head = 0, tail = 0;;) {
    for (; head < tail && queue[head % PACKETS_MAX].due_us <= now_us(); head++) {
      struct packet *packet = &queue[head % PACKETS_MAX];
      if (write(device, packet->bytes, packet->length) < 0) err(1, "Cannot deliver a packet");
    }
    for (; tail - head < PACKETS_MAX; tail++) {
      struct packet *packet = &queue[tail % PACKETS_MAX];
      packet->length = read(device, packet->bytes, PACKET_BYTES_MAX);
      if (packet->length < 0 && errno == EAGAIN) break;
      if (packet->length < 0) err(1, "Cannot read a packet");
      packet->due_us = now_us() + ONE_WAY_US;
    }
    int64_t wait_us = queue[head % PACKETS_MAX].due_us - now_us();
    struct timespec timeout = {.tv_nsec = wait_us > 0 ? wait_us * 1000 : 0};
    struct pollfd events[] = {{STDIN_FILENO, POLLIN, 0}, {device, POLLIN, 0}};
    int count = tail - head < PACKETS_MAX ? 2 : 1;
    if (ppoll(events, count, head < tail ? &timeout : NULL, NULL) < 0) err(1, "Cannot poll");
    if (events[0].revents != 0) return 0;
    // The device reports an error until it is up. Without a pause, this loop would occupy a core.
    if (events[1].revents & POLLERR) usleep(1000);
  }
}
