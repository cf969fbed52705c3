import type { SetupBody } from '@windrose/api'
import type { Server } from '@windrose/core'
import {
  type CertificateFile,
  type CertificateScan,
  CertificateWatch,
  CredentialEnds,
  END_METRICS,
  filesFor,
  filesOfChecks,
  filesOfStores,
  formatTime,
  listTokenEnds,
  SCAN_MS,
} from '@windrose/core'
import type { FoundNote } from '@windrose/fleet'
import { minOf } from '@windrose/system'
import { AgentEnds } from './agent-ends.ts'

/** Reads the ends of all certificates again, for `windrose check --production`. */
export type ReadEnds = () => Promise<Pick<SetupBody, 'certificates' | 'otherCertificates' | 'tokens'>>

/**
 * Keeps the list of the certificates and tokens that this server and the agents depend on. Each one whose renewal is overdue is a
 * note `credential_expires`, until it is renewed or removed.
 */
export function startCredentials(server: Server): ReadEnds {
  const { host, served, tokens, lifecycle } = server
  const watch = new CertificateWatch(host, server.stores, served.current.compiled.configuration.health.localDir)
  const ends = new CredentialEnds(server.log)
  const agents = new AgentEnds()
  let notes: readonly FoundNote[] = []

  async function scan(): Promise<CertificateScan> {
    const found = await watch.scan(listFiles(server))
    ends.set([...found.ends, ...agents.list(server.fleet), ...listTokenEnds(tokens.current)], host.clock.wallMs())
    notes = ends.due.map(({ subject, message, team, machine = server.id }) => ({
      subject,
      about: team === undefined ? { machine } : { team },
      message: `${message}: replace it`,
    }))
    return found
  }

  server.fleet.problems.watch('credential_expires', () => notes)
  server.metrics.add(END_METRICS, { ends })
  lifecycle.onRunning(() => void scan())
  host.clock.every(SCAN_MS, () => void scan())

  return async () => {
    const found = await scan()
    const files = new Set(listFiles(server).flatMap(({ file, use }) => (use === 'checks' ? [] : file)))
    const inFiles = found.ends.filter(({ file }) => file !== undefined && files.has(file))
    const listed = new Set([...inFiles, ...listTokenEnds(tokens.current)].map(({ subject }) => subject))
    return {
      certificates: [...files].map((file) => {
        const times = inFiles.flatMap((end) => (end.file === file ? end.endsAt : []))
        return {
          file,
          expires: times.length === 0 || found.unreadable.includes(file) ? null : formatTime(minOf(times)),
        }
      }),
      otherCertificates: ends.due.flatMap(({ subject, title, endsAt }) =>
        listed.has(subject) ? [] : { title, expires: formatTime(endsAt) },
      ),
      tokens: tokens.current.flatMap(({ name, expires }) =>
        expires === undefined ? [] : { name, expires: formatTime(Date.parse(expires)) },
      ),
    }
  }
}

function listFiles({ served, apiCertificate }: Server): readonly CertificateFile[] {
  const { control, health, notify, heartbeats = [], checks } = served.current.compiled.configuration
  const receivers = [...notify.filter((target) => target.kind === 'url'), ...heartbeats]
  return [
    ...filesFor('the control API', [control.tls?.certFile]),
    // The API keeps its old certificate while the new one does not fit the key.
    ...(apiCertificate.current === undefined ? [] : [{ ...apiCertificate.current, use: 'the control API' } as const]),
    ...filesOfStores(health.stores),
    ...filesFor(
      'authorities',
      receivers.map(({ ca }) => ca?.file),
    ),
    ...filesOfChecks(checks),
  ]
}
