/** A connection error, with a hint where the error itself has none. */
export function explainRedisError(message: string, isTls: boolean, wasUp: boolean): string {
  const hint = HINTS.find(
    ({ of, overTls }) => of.test(message) && (overTls === undefined || (overTls === isTls && !wasUp)),
  )
  return hint === undefined ? message : `${message} (${hint.hint})`
}

/** Whether the error only says that a command could not be sent, but not why. */
export function isConsequence(message: string): boolean {
  return /Stream isn't writeable|Connection is closed|None of startup nodes/i.test(message)
}

/** The advice for a URL that names one node of a Cluster. */
export const CLUSTER_ADVICE = 'this is a node of a Cluster: use redis+cluster://, or rediss+cluster:// with TLS'

interface Hint {
  readonly of: RegExp
  /**
   * For hints about TLS: whether the connection uses it. Such a hint is given only in that case, and only before any successful
   * reply.
   */
  readonly overTls?: boolean
  readonly hint: string
}

const CLOSED = /ECONNRESET|EPIPE|closed/i
/**
 * The hint for a connection that protected mode may have closed. Redis closes it so soon that its own explanation, `DENIED`, is seldom
 * read.
 */
const PROTECTED_MODE = 'is it in protected mode? Then give its user "default" a password, or turn that user off'

const HINTS: readonly Hint[] = [
  { of: /NOPERM/, hint: '"windrose store acl" prints the rules that a user needs' },
  {
    of: /WRONGPASS/,
    hint: 'the user is missing there, or has another password. Each replica needs it, and a managed redis.conf: see "windrose store acl"',
  },
  { of: /^DENIED /, hint: PROTECTED_MODE },
  { of: /^MOVED /, hint: CLUSTER_ADVICE },
  { of: /OOM/, hint: 'raise maxmemory' },
  { of: /self-signed certificate|unable to (get|verify)/i, hint: 'set ca_file or --ca-file to the authority to trust' },
  { of: /does not match certificate/i, hint: 'set server_name or --server-name to the name in it' },
  { of: /certificate required/i, hint: 'set cert_file and key_file, or --cert-file and --key-file' },
  {
    of: /wrong version number|packet length too long|ETIMEDOUT/i,
    overTls: true,
    hint: 'does it speak TLS? If not, use redis://',
  },
  { of: CLOSED, overTls: false, hint: `does it speak TLS? Then use rediss://. Or ${PROTECTED_MODE}` },
  { of: CLOSED, overTls: true, hint: PROTECTED_MODE },
]
