// Returns each packet of a tun device to the kernel after a delay. Unlike netem, it needs no optional part of the kernel but tun.
// usage: delay-line DEVICE
//
// Each line of the input sets the round trip in ms, which is 0 at first. A packet waits for half of it. The program ends with its input.
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

typedef struct Packet {
  struct Packet *next;
  long due_micros;
  int length;
  char bytes[];
} Packet;

static Packet *first, *last;

static long now_micros(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

// With the offloads, TCP passes up to 64 KiB at once. Packets of 1,500 bytes would take CPU time from the servers.
static int open_device(const char *name) {
  struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI | IFF_VNET_HDR};
  snprintf(request.ifr_name, IFNAMSIZ, "%s", name);
  int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  if (device < 0 || ioctl(device, TUNSETIFF, &request) < 0 || ioctl(device, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4) < 0) {
    err(1, "cannot open %s", name);
  }
  return device;
}

static void hold_packet(int device, long delay_micros) {
  static char bytes[1 << 17];
  int length = read(device, bytes, sizeof bytes);
  Packet *packet = length < 0 ? NULL : malloc(sizeof *packet + length);
  if (!packet) {
    err(1, "cannot read a packet");
  }
  *packet = (Packet) {.due_micros = now_micros() + delay_micros, .length = length};
  memcpy(packet->bytes, bytes, length);
  *(first ? &last->next : &first) = packet;
  last = packet;
}

static void return_due_packets(int device) {
  while (first && first->due_micros <= now_micros()) {
    Packet *packet = first;
    if (write(device, packet->bytes, packet->length) < 0) {
      warn("a packet is lost");
    }
    first = packet->next;
    free(packet);
  }
}

static void await_input_or_due_packet(struct pollfd inputs[2]) {
  long micros = first ? first->due_micros - now_micros() : 0;
  struct timespec timeout = {0};
  if (micros > 0) {
    timeout = (struct timespec) {micros / 1000000, micros % 1000000 * 1000};
  }
  if (ppoll(inputs, 2, first ? &timeout : NULL, NULL) < 0) {
    err(1, "cannot wait");
  }
}

int main(int argc, char **argv) {
  if (argc != 2) {
    errx(2, "usage: delay-line DEVICE");
  }
  int device = open_device(argv[1]);
  prctl(PR_SET_TIMERSLACK, 1);  // By default, a timer may be 50 µs late.
  setbuf(stdin, NULL);  // ppoll would not see a buffered line.
  struct pollfd inputs[] = {{.fd = STDIN_FILENO, .events = POLLIN}, {.fd = device, .events = POLLIN}};
  for (long round_trip_millis = 0;;) {
    await_input_or_due_packet(inputs);
    if (inputs[0].revents && scanf("%ld%*c", &round_trip_millis) != 1) {
      return 0;
    }
    if (inputs[1].revents) {
      hold_packet(device, round_trip_millis * 1000 / 2);
    }
    return_due_packets(device);
  }
}
