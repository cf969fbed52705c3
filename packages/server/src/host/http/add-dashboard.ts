import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Configuration } from '@windrose/config'
import { isLoopbackAddress } from '@windrose/core'
import type { SocketAddress } from '@windrose/ip'
import { StartRefused } from '@windrose/snapshot'
import { describeFileError, replaceFileSync } from '@windrose/system'

type Control = Configuration['control']

/** The option `--dashboard`. */
export interface DashboardOption {
  readonly address: SocketAddress
  /** Makes a certificate that no public authority has signed, with its key. Both are PEM. */
  readonly makeCertificate: () => Promise<{ readonly cert: string; readonly key: string }>
}

/**
 * Gives the control API one more address. Beyond loopback it needs TLS like any other, so a server whose configuration names no
 * certificate gets one at its first start, and keeps it in the state directory. Throws a StartRefused.
 */
export async function addDashboard(control: Control, stateDir: string, option: DashboardOption): Promise<Control> {
  const listen = [...control.listen, option.address]
  if (control.tls !== undefined || isLoopbackAddress(option.address.address)) return { ...control, listen }
  const tls = { certFile: join(stateDir, 'dashboard.crt'), keyFile: join(stateDir, 'dashboard.key') }
  if (existsSync(tls.certFile) && existsSync(tls.keyFile)) return { ...control, listen, tls }
  const { cert, key } = await option.makeCertificate()
  try {
    replaceFileSync(tls.keyFile, key, { mode: 0o600 })
    replaceFileSync(tls.certFile, cert, { mode: 0o644 })
  } catch (error) {
    throw new StartRefused(`cannot write the certificate of --dashboard to ${stateDir}: ${describeFileError(error)}`)
  }
  return { ...control, listen, tls }
}
