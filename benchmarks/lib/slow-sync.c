// Delays each fsync and fdatasync of a process, as a disk does that has used up its credits.
// usage: LD_PRELOAD=slow-sync.so SLOW_SYNC_FILE=FILE PROGRAM
//
// FILE holds the delay in ms. Each sync reads it, so it can be replaced while the program runs.
#define _GNU_SOURCE
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static long delay_millis(void) {
  const char *path = getenv("SLOW_SYNC_FILE");
  FILE *file = path == NULL ? NULL : fopen(path, "re");
  long millis = 0;
  if (file != NULL) {
    if (fscanf(file, "%ld", &millis) != 1) {
      millis = 0;
    }
    fclose(file);
  }
  return millis;
}

// The delay comes first, so a power cut during it loses the data.
static int sync_later(long call, int descriptor) {
  long millis = delay_millis();
  struct timespec left = {.tv_sec = millis / 1000, .tv_nsec = millis % 1000 * 1000000};
  while (millis > 0 && nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
  return (int) syscall(call, descriptor);
}

int fsync(int descriptor) {
  return sync_later(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) {
  return sync_later(SYS_fdatasync, descriptor);
}
