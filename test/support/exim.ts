import { execFileSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createAuthority } from '../../packages/agent/src/testing/certificates.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { eventually, Running } from './processes.ts'

export const LOGIN = { user: 'dns@example.com', password: 'pass wörd' }

/** Python's parser is the second opinion on what a mail program shows. */
const READ_MAILS = `import email, email.policy, json, sys
mails = [email.message_from_binary_file(open(name, 'rb'), policy=email.policy.default) for name in sys.argv[1:]]
print(json.dumps([{**{name.lower(): str(value) for name, value in mail.items()}, 'body': mail.get_content()} for mail in mails]))`

/** Exim on loopback. It takes mail for example.com after a login, and for open.example.com from anybody. It sends nothing on. */
export async function startExim() {
  const authority = createAuthority()
  const { cert, key } = authority.issue('DNS:localhost')
  const folder = join(authority.directory, 'exim')
  const ports = { starttls: await freePort(), tls: await freePort(), plain: await freePort() }
  // As root, Exim runs as its own user.
  const user = process.getuid() === 0 ? 'Debian-exim' : process.getuid()
  mkdirSync(folder)
  chmodSync(authority.directory, 0o755)
  chmodSync(folder, 0o777)
  writeFileSync(join(folder, 'tls.pem'), `${cert}${key}`)
  writeFileSync(
    join(folder, 'exim.conf'),
    `primary_hostname = mail.example.com
spool_directory = ${folder}/spool
log_file_path = ${folder}/%s.log
pid_file_path = ${folder}/pid
keep_environment =
host_lookup =
helo_lookup_domains =
local_interfaces = 127.0.0.1
daemon_smtp_ports = ${Object.values(ports).join(' : ')}
tls_on_connect_ports = ${ports.tls}
tls_certificate = ${folder}/tls.pem
tls_advertise_hosts = \${if eq{$received_port}{${ports.plain}}{}{*}}
acl_smtp_rcpt = recipient
begin acl
recipient:
  defer condition = \${if exists{${folder}/busy}}
        message = mailbox busy
  deny local_parts = nobody
       message = no such user
  accept domains = open.example.com
  accept authenticated = *
  deny message = relay not permitted
begin routers
all:
  driver = accept
  transport = inbox
begin transports
inbox:
  driver = appendfile
  directory = ${folder}/inbox
  maildir_format
  envelope_to_add
  user = ${user}
begin authenticators
PLAIN:
  driver = plaintext
  server_prompts = :
  server_condition = \${if and{{eq{$auth2}{${LOGIN.user}}}{eq{$auth3}{${LOGIN.password}}}}}
`,
  )
  const running = new Running('exim4', ['-C', join(folder, 'exim.conf'), '-bdf', '-odi'])
  await eventually(() => existsSync(join(folder, 'pid')), Boolean)
  const inbox = join(folder, 'inbox/new')
  const takeMails = () => {
    const files = existsSync(inbox) ? readdirSync(inbox).map((name) => join(inbox, name)) : []
    const mails = JSON.parse(execFileSync('python3', ['-c', READ_MAILS, ...files], { encoding: 'utf8' }))
    for (const file of files) rmSync(file)
    return mails
  }
  return {
    ports,
    caFile: authority.caFile,
    /** Waits for the next mails, and removes them. */
    nextMails: (withinMs = 60_000) => eventually(takeMails, ({ length }) => length > 0, withinMs),
    setBusy: (isBusy) => (isBusy ? writeFileSync(join(folder, 'busy'), '') : rmSync(join(folder, 'busy'))),
    async stop() {
      await running.stop()
      authority.remove()
    },
  }
}
