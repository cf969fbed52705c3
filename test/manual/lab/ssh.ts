import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Machine } from './machine.ts'

const SHARED = '/run/lab/shared'

/** Writes the key and the configurations of OpenSSH that all machines use. */
export function prepareSsh(folder: string): void {
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'lab', '-f', join(folder, 'ssh_key')])
  mkdirSync(join(folder, 'hosts'))
  const files = {
    known_hosts: [`* ${readFileSync(join(folder, 'ssh_key.pub'), 'utf8')}`],
    // The default exchange of keys takes ten times as long.
    ssh_config: [
      `Include ${SHARED}/hosts/*`,
      `IdentityFile ${SHARED}/ssh_key`,
      `GlobalKnownHostsFile ${SHARED}/known_hosts`,
      'KexAlgorithms curve25519-sha256',
    ],
    sshd_config: [
      `HostKey ${SHARED}/ssh_key`,
      `AuthorizedKeysFile ${SHARED}/ssh_key.pub`,
      'AuthenticationMethods publickey',
      'StrictModes no',
      'Subsystem sftp internal-sftp',
    ],
  }
  for (const [name, lines] of Object.entries(files)) writeFileSync(join(folder, name), `${lines.join('\n')}\n`)
}

/** Lets `ssh NAME` find a machine. */
export function nameHost(folder: string, name: string, address: string, user = 'root'): void {
  writeFileSync(join(folder, 'hosts', name), `Host ${name} ${name}.*\n  HostName ${address}\n  User ${user}\n`)
}

/** As at the large clouds, root cannot log in, and the user `admin` has sudo. */
export async function requireSudo(machine: Machine): Promise<void> {
  await machine.run(`useradd --no-user-group --password '*' --home-dir /run/lab/home admin &&
    printf '%s\\n' 'Defaults !env_reset, !fqdn, !syslog, loglinelen=0, logfile=/run/lab/sudo.log' 'admin ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers &&
    sed -i 's/^root:[*]/root:!/' /etc/shadow`)
}
