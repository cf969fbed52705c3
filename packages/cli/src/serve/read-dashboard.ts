import { hostname } from 'node:os'
import type { StartOptions } from '@windrose/server'
import { CommandFailure, ExitCode } from '@windrose/terminal'

/** Reads the value of `--dashboard`. Throws a usage error. */
export async function readDashboard(text: string): Promise<NonNullable<StartOptions['dashboard']>> {
  const { readSocketAddress } = await import('@windrose/ip')
  const address = readSocketAddress(text)
  if ('problem' in address) {
    const message = `invalid --dashboard ${JSON.stringify(text.slice(0, 100))}: expected ADDRESS:PORT, such as 0.0.0.0:8443`
    throw new CommandFailure(message, ExitCode.usage)
  }
  return {
    address,
    // Only the first start needs the certificate library.
    makeCertificate: async () => {
      const authority = await (await import('@windrose/provisioning')).createPrivateAuthority(new Date())
      const { cert, key } = await authority.issue(['localhost', hostname()], ['127.0.0.1', '::1', address.address])
      // With the authority in it, a client can trust the file. The authority's key is not kept.
      return { cert: cert + authority.cert, key }
    },
  }
}
