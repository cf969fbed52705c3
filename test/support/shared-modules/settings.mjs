/** Only what hangs takes so long, however busy the machine is. */
export const TIMEOUT_MS = 180_000

/** A file that does one of these things needs jest's sandbox: the light runner cannot do it, or the next file would notice. */
export const NEEDS_SANDBOX = [
  // It replaces modules or timers.
  /\bjest\s*\.(?!(fn|spyOn|clearAllMocks|restoreAllMocks)\b)/,
  // It spies on a module, which named imports would not see.
  /^import (?:\* as )?(\w+)\b[\s\S]*spyOn\(\s*\1\b/m,
  // The light runner would ignore these.
  /\b(test\.(concurrent|failing|todo)|expect\.(assertions|hasAssertions))\b/,
  // It changes its environment.
  /process\.env(\[.+\]|\.\w+)? = |(delete |assign\()process\.env|process\.chdir/,
  // It measures memory, which depends on how V8 has compiled the code for earlier files.
  /node:v8|memoryUsage/,
]
