import { randomBytes } from 'node:crypto'
import { CommandFailure, ExitCode, print } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { KEYS_TSIG } from '../verbs/manage.ts'
import { protectOutput } from './protect-output.ts'

/** Prints a new key in the format of BIND's configuration, which `nsupdate -k` and `dig -k` read too. */
export function makeTsigKey({ name }: InputOf<typeof KEYS_TSIG>): void {
  if (name.length > NAME_MAX || !/^[\w-]{1,63}(\.[\w-]{1,63})*\.?$/.test(name)) {
    const expected = `a DNS name of at most ${NAME_MAX} letters, digits, "_", "-" and ".", such as acme`
    throw new CommandFailure(`invalid key name "${name}": expected ${expected}`, ExitCode.usage)
  }
  protectOutput('key')
  // RFC 8945 section 8 asks for a secret as long as the output of the hash.
  print(`key "${name}" {\n  algorithm hmac-sha256;\n  secret "${randomBytes(32).toString('base64')}";\n};`)
}

/** The name becomes that of a source. */
const NAME_MAX = 190
