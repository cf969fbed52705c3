import type { Shell } from './shell.ts'

/** A Debian package or an archive of windrose. The methods reject with a CommandFailure. */
export interface Package {
  offerTo(shell: Shell): Promise<Offer>
  /** Rejects if its program refuses the configuration of this server. It changes nothing. */
  checkOn(shell: Shell): Promise<void>
  /** It also replaces the running processes. Returns the end of the installer's output. */
  installOn(shell: Shell, offer: Offer): Promise<string>
}

/** What a package would be for one machine. */
export interface Offer {
  readonly version: string
  /** Empty if the machine has no windrose from this kind of package. */
  readonly installed: string
  readonly effect: 'none' | 'upgrade' | 'downgrade'
  /** Why the machine cannot take it. */
  readonly problem: string | undefined
}
