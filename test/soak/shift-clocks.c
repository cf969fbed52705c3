// Preloaded into the processes of a fleet. It adds the seconds in the file CLOCK_SHIFT_FILE, one int64, to all their clocks.
// libfaketime cannot do this job: Debian's Redis hangs with it at the start.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const int64_t NONE = 0;
static const volatile int64_t *shift = &NONE;
static int (*real_gettime)(clockid_t, struct timespec *);

__attribute__((constructor)) static void start(void) {
  real_gettime = dlsym(RTLD_NEXT, "clock_gettime");
  const char *file = getenv("CLOCK_SHIFT_FILE");
  int fd = file ? open(file, O_RDONLY) : -1;
  void *mapped = mmap(NULL, sizeof *shift, PROT_READ, MAP_SHARED, fd, 0);
  if (mapped == MAP_FAILED) abort();
  shift = mapped;
  close(fd);
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  // An allocator may ask before the constructor has run.
  int result = real_gettime ? real_gettime(clock, now) : syscall(SYS_clock_gettime, clock, now);
  int is_processor_time = clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
  if (result == 0 && !is_processor_time) now->tv_sec += *shift;
  return result;
}

int gettimeofday(struct timeval *result, void *zone) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  TIMESPEC_TO_TIMEVAL(result, &now);
  if (zone) *(struct timezone *)zone = (struct timezone){0};
  return 0;
}

time_t time(time_t *result) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (result) *result = now.tv_sec;
  return now.tv_sec;
}

// The kernel compares a deadline with its own clocks.
static struct timespec unshifted(const struct timespec *deadline) {
  time_t seconds = deadline->tv_sec - *shift;
  return (struct timespec){seconds < 0 ? 0 : seconds, deadline->tv_nsec};
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
  struct timespec real = unshifted(deadline);
  // A condition does not tell its clock, but no machine has been up for 30 years.
  return pthread_cond_clockwait(condition, mutex, real.tv_sec > 1000000000 ? CLOCK_REALTIME : CLOCK_MONOTONIC, &real);
}

int sem_timedwait(sem_t *semaphore, const struct timespec *deadline) {
  struct timespec real = unshifted(deadline);
  return sem_clockwait(semaphore, CLOCK_REALTIME, &real);
}
