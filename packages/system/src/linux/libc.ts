/**
 * The libc functions that Node does not offer, called through koffi. Only synchronous calls without callbacks, which koffi
 * supports well in worker threads.
 */
export interface Libc {
  socket(domain: number, type: number, protocol: number): number
  bind(fd: number, address: bigint, length: number): number
  getsockname(fd: number, address: bigint, length: bigint): number
  setsockopt(fd: number, level: number, name: number, value: bigint, length: number): number
  getsockopt(fd: number, level: number, name: number, value: bigint, length: bigint): number
  poll(descriptors: bigint, count: number, timeoutMs: number): number
  recvmmsg(fd: number, messages: bigint, count: number, flags: number, timeout: bigint): number
  sendmmsg(fd: number, messages: bigint, count: number, flags: number): number
  sendmsg(fd: number, message: bigint, flags: number): number
  recvmsg(fd: number, message: bigint, flags: number): number
  connect(fd: number, address: bigint, length: number): number
  fcntl(fd: number, command: number, argument: number): number
  close(fd: number): number
  usleep(microseconds: number): number
  prctl(option: number, argument: bigint): number
  sendto(fd: number, octets: bigint, length: number, flags: number, address: bigint, addressLength: number): number
  ioctl(fd: number, request: number, argument: bigint): number
  syscall(call: number, first: number, second: bigint, third: number): number
  memfd_create(name: string, flags: number): number
  lockf(fd: number, command: number, length: number): number
  /** Returns the address, or 2^64 - 1 after an error. */
  mmap(address: bigint, length: number, protection: number, flags: number, fd: number, offset: number): bigint
  munmap(address: bigint, length: number): number
  capget(header: Uint32Array, sets: Uint32Array): number
  capset(header: Uint32Array, sets: Uint32Array): number
  /** Returns only after an error. The lists end with null. */
  execve(program: string, args: readonly (string | null)[], environment: readonly (string | null)[]): number
  posix_spawn_file_actions_init(actions: Uint8Array): number
  posix_spawn_file_actions_adddup2(actions: Uint8Array, from: number, to: number): number
  posix_spawnattr_init(attributes: Uint8Array): number
  posix_spawnattr_setflags(attributes: Uint8Array, flags: number): number
  /** Returns an errno. The lists end with null. */
  posix_spawnp(
    pid: Int32Array,
    program: string,
    actions: Uint8Array,
    attributes: Uint8Array,
    args: readonly (string | null)[],
    environment: readonly (string | null)[],
  ): number
  waitpid(pid: number, status: Int32Array, options: number): number
  /** Returns free memory of all threads to the system. Does nothing without glibc, because other C libraries do not need it. */
  malloc_trim(keep: number): number
  /** Also only with glibc. */
  mallopt(parameter: number, value: number): number
  /** The errno of this thread's last call. */
  errno(): number
  /** The address of an array. It is stable only if the array is on a SharedArrayBuffer. */
  addressOf(octets: Uint8Array): bigint
  /** Mapped memory as a buffer, which must not be used after `munmap`. */
  memoryAt(address: bigint, length: number): ArrayBuffer
}

/** Loads libc, or returns why it cannot: another system, no koffi for it, or a sandbox. */
export async function loadLibc(): Promise<Libc | { readonly problem: string }> {
  if (process.platform !== 'linux') return { problem: `batched UDP needs Linux, this is ${process.platform}` }
  if (process.arch !== 'x64' && process.arch !== 'arm64') {
    return { problem: `batched UDP supports x64 and arm64, this is ${process.arch}` }
  }
  try {
    const { default: koffi } = await import('koffi')
    const library = koffi.load(null)
    return {
      socket: library.func('int socket(int, int, int)'),
      bind: library.func('int bind(int, void *, uint32_t)'),
      getsockname: library.func('int getsockname(int, void *, void *)'),
      setsockopt: library.func('int setsockopt(int, int, int, void *, uint32_t)'),
      getsockopt: library.func('int getsockopt(int, int, int, void *, void *)'),
      poll: library.func('int poll(void *, unsigned long, int)'),
      recvmmsg: library.func('int recvmmsg(int, void *, unsigned int, int, void *)'),
      sendmmsg: library.func('int sendmmsg(int, void *, unsigned int, int)'),
      sendmsg: library.func('long sendmsg(int, void *, int)'),
      recvmsg: library.func('long recvmsg(int, void *, int)'),
      connect: library.func('int connect(int, void *, uint32_t)'),
      fcntl: library.func('int fcntl(int, int, long)'),
      close: library.func('int close(int)'),
      usleep: library.func('int usleep(unsigned int)'),
      prctl: library.func('int prctl(int, void *)'),
      sendto: library.func('long sendto(int, void *, size_t, int, void *, uint32_t)'),
      ioctl: library.func('int ioctl(int, unsigned long, void *)'),
      syscall: library.func('long syscall(long, long, void *, long)'),
      memfd_create: library.func('int memfd_create(const char *, unsigned int)'),
      lockf: library.func('int lockf(int, int, long)'),
      mmap: library.func('void *mmap(void *, size_t, int, int, int, long)'),
      munmap: library.func('int munmap(void *, size_t)'),
      capget: library.func('int capget(void *, void *)'),
      capset: library.func('int capset(void *, void *)'),
      execve: library.func('int execve(const char *, const char **, const char **)'),
      posix_spawn_file_actions_init: library.func('int posix_spawn_file_actions_init(void *)'),
      posix_spawn_file_actions_adddup2: library.func('int posix_spawn_file_actions_adddup2(void *, int, int)'),
      posix_spawnattr_init: library.func('int posix_spawnattr_init(void *)'),
      posix_spawnattr_setflags: library.func('int posix_spawnattr_setflags(void *, short)'),
      posix_spawnp: library.func(
        'int posix_spawnp(void *, const char *, void *, void *, const char **, const char **)',
      ),
      waitpid: library.func('int waitpid(int, void *, int)'),
      malloc_trim: ofGlibc(library, 'int malloc_trim(size_t)'),
      mallopt: ofGlibc(library, 'int mallopt(int, int)'),
      errno: () => koffi.errno(),
      addressOf: (octets) => koffi.address(octets),
      memoryAt: (address, length) => koffi.view(address, length),
    }
  } catch (error) {
    return { problem: `cannot load koffi: ${error instanceof Error ? error.message : String(error)}` }
  }
}

type OfNumbers = (...numbers: number[]) => number

function ofGlibc(library: { func(definition: string): OfNumbers }, definition: string): OfNumbers {
  try {
    return library.func(definition)
  } catch {
    return () => 0
  }
}
