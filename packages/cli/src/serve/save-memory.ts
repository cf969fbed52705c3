import { limitHeaps } from '@windrose/server'
import { keepReturningMemory } from '@windrose/system'

/** Sets up a process that runs a server or an agent for a long time. Call it first, because the program may start again. */
export async function limitProcessMemory(verb: 'serve' | 'agent'): Promise<void> {
  // Another program may run the verb in its own process.
  if (process.argv[2] !== verb) return
  await limitHeaps()
  await keepReturningMemory()
}
