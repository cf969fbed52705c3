import type { Message } from '@windrose/dns'
import { type Ask, askServer } from '@windrose/dns-client'
import { CommandFailure, ExitCode } from '../exit-code.ts'

/** Asks one question; ends the command if there is no answer. */
export async function ask(question: Ask): Promise<Message> {
  try {
    return await askServer(question)
  } catch (error) {
    throw new CommandFailure((error as Error).message, ExitCode.unreachable)
  }
}
