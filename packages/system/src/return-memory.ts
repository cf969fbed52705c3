import { loadLibc } from './libc.ts'

/**
 * Returns the memory of ended threads to the system, which glibc would keep: after 60 reloads a small server uses 185 MB instead
 * of 230. Takes up to 10 ms.
 */
export async function returnMemory(): Promise<void> {
  const libc = await loadLibc()
  if (!('problem' in libc)) libc.malloc_trim(0)
}
