import { access, constants } from 'node:fs/promises'
import { delimiter, resolve } from 'node:path'
import { getCACertificates } from 'node:tls'
import {
  type NotifyTarget,
  type ReceiverFile,
  type ReceiverUrl,
  type ReceiverValue,
  readBearerToken,
  readHeaderValue,
  readPassword,
  readReceiverAuthorities,
  readRoutingKey,
  readUrlFile,
} from '@windrose/config'
import { type Disk, describeFileError, isDiskHang, loadText, Memo } from '@windrose/system'

/** What it takes to post to a receiver. */
export interface ReceiverAccess {
  readonly url: string
  readonly routingKey: string | undefined
  readonly ca: string | undefined
  /** Those of `headers` and `auth`, by name in lower case. */
  readonly headers: Readonly<Record<string, string>>
  /** The password or the token of `auth`. */
  readonly secret: string | undefined
}

/** Reads the files of a receiver. Rejects with a reason that names the file, but nothing in it. */
export async function loadAccess(
  { url, urlFile, loadedUrl, routingKey, ca, auth, headers = {} }: ReceiverUrl & { readonly routingKey?: ReceiverFile },
  disk: Disk,
): Promise<ReceiverAccess> {
  const values = new Map<string, string>()
  for (const [name, value] of Object.entries(headers))
    values.set(name, typeof value === 'string' ? value : await loadValue(disk, value, readHeaderValue))
  const user = auth?.user
  const secret = auth && (await loadValue(disk, auth.secret, user === undefined ? readBearerToken : readPassword))
  if (user !== undefined) values.set('authorization', `Basic ${Buffer.from(`${user}:${secret}`).toString('base64')}`)
  else if (secret !== undefined) values.set('authorization', `Bearer ${secret}`)
  return {
    headers: Object.fromEntries(values),
    secret,
    url: url?.trim() ?? (await loadValue(disk, { file: urlFile!, text: loadedUrl }, readUrlFile)),
    routingKey: routingKey && (await loadValue(disk, routingKey, readRoutingKey)),
    ca: ca && (await loadValue(disk, ca, (text) => AUTHORITIES.of(ca, [text], () => readReceiverAuthorities(text)))),
  }
}

async function loadValue(
  disk: Disk,
  { file, text }: ReceiverFile,
  read: (text: string) => ReceiverValue,
): Promise<string> {
  const present = await loadText(disk, file).catch((error: unknown) => {
    // A notification must get out even if the disk hangs.
    if (text !== undefined && isDiskHang(error)) return text
    throw new Error(`cannot read ${file}: ${describeFileError(error)}`)
  })
  const found = present.trim() === '' ? { problem: 'the file is empty' } : read(present)
  if ('problem' in found) throw new Error(`${file}: ${found.problem}`)
  return found.value
}

/** A bundle has over a hundred certificates, too many to parse at every check. */
const AUTHORITIES = new Memo<ReceiverValue>()

/** The error of a receiver whose certificate does not lead to a trusted authority. */
export class UntrustedCertificate extends Error {
  constructor(reason: string) {
    super(`${reason}: put the receiver's authority into "ca_file"`)
  }
}

/**
 * Runs an attempt with the authorities of a receiver. Without `ca`, a certificate that Node.js does not trust gets a second try with those
 * of the machine.
 */
export async function withAuthorities<Result>(
  ca: string | undefined,
  attempt: (ca: string | undefined) => Promise<Result>,
): Promise<Result> {
  try {
    return await attempt(ca)
  } catch (error) {
    if (!(error instanceof UntrustedCertificate) || ca !== undefined) throw error
    return attempt(getCACertificates('system').join('\n'))
  }
}

/** Why the files or the program of a receiver cannot be used, if so. Never rejects. */
export async function checkReceiver(target: NotifyTarget, disk: Disk): Promise<string | undefined> {
  // A mail must get out even if the disk hangs by then, so the library is loaded now.
  if (target.kind === 'url' && target.envelope) import('nodemailer').catch(() => undefined)
  if (target.kind === 'url')
    return loadAccess(target, disk).then(
      () => undefined,
      ({ message }: Error) => message,
    )
  const { command } = target
  const reason = await (command.includes('/') ? checkProgram : checkInPath)(command, disk)
  return reason && `cannot run ${command}: ${reason}`
}

async function checkInPath(name: string, disk: Disk): Promise<string | undefined> {
  for (const folder of (process.env['PATH'] ?? '/usr/bin:/bin').split(delimiter)) {
    if ((await checkProgram(resolve(folder, name), disk)) === undefined) return undefined
  }
  return "no such program in the server's PATH"
}

async function checkProgram(file: string, disk: Disk): Promise<string | undefined> {
  try {
    // The disk is asked first, because it fails where `access` would hang.
    if (!(await disk.stat(file)).isFile()) return 'it is not a file'
    await access(file, constants.X_OK)
    return undefined
  } catch (error) {
    return describeFileError(error)
  }
}
