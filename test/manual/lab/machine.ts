import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { parseDocument } from 'yaml'
import { ROOT } from '../../source-files.ts'
import { noteAnswerFailure } from '../../support/answer-failures.ts'
import { type Shell, shellOf } from '../../support/transcript.ts'

/** A Debian machine with windrose installed: namespaces for its network, files and processes. Paths are relative to its home. */
export interface Machine {
  /** Of its first process, for `nsenter`. */
  readonly pid: number
  /** The terminal of root. */
  readonly shell: Shell
  /** Types a command there, and returns its trimmed output. Throws if it fails. */
  run(command: string): Promise<string>
  /** The path by which the test reaches a file. */
  pathOf(file: string): string
  read(file: string): string
  write(file: string, text: string): void
  /** Adds settings to a YAML file. Mappings are joined, and other values replace what is there. */
  merge(file: string, settings: object): void
  /** Kills all its processes, and loses its files. */
  destroy(): Promise<void>
}

const HOME = '/run/lab/home'
const SERVER_LOG = '/run/lab/windrose.log'
/** Not NODE_EXTRA_CA_CERTS: with it, Node.js would parse certificates at the start of every command. */
const TRUST = { NODE_OPTIONS: '--use-openssl-ca', SSL_CERT_FILE: '/run/lab/shared/web.crt' }
const SKIP_WARM_UP = ' --require /run/lab/checkout/test/support/skip-warm-up.cjs'
const SHOW_STATE = 'ps -eo pid,ppid,pgid,stat,etime,time,wchan:20,args; tail -n 10 /run/lab/*.log'

export async function bootMachine(name: string, folder: string, warmUp = true): Promise<Machine> {
  const PATH = `/run/lab/bin:${process.env['PATH']}:/usr/sbin:/sbin`
  const env = { HOME, PATH, USER: 'root', ...TRUST }
  if (!warmUp) env.NODE_OPTIONS += SKIP_WARM_UP
  const spaces = ['--net', '--mount', '--uts', '--pid']
  const boot = [join(ROOT, 'test/manual/lab/boot.sh'), name, folder, ROOT, process.execPath]
  const first = spawn('unshare', [...spaces, '--kill-child', ...boot], { env, stdio: ['pipe', 'pipe', 'inherit'] })
  const ended = once(first, 'exit')
  const [said] = await Promise.race([once(first.stdout, 'data'), ended.then(() => [])])
  if (said === undefined) throw new Error(`${name} did not start`)
  const pid = Number(said)
  const bash = [`--target=${pid}`, ...spaces, 'bash', '--norc']
  const type = shellOf(spawn('nsenter', bash, { env, stdio: ['pipe', 'pipe', 'ignore'] }))
  const unfinished: string[] = []
  const shell: Shell = (command) => {
    unfinished.push(command)
    return type(command).finally(() => unfinished.shift())
  }
  const pathOf = (file: string): string => `/proc/${pid}/root${resolve(HOME, file)}`
  const machine: Machine = {
    pid,
    shell,
    pathOf,
    run: async (command) => {
      const { code, output } = await shell(command)
      if (code !== 0) throw new Error(`${name}# ${command}\nended with ${code}, and printed:\n${output}`)
      return output.trim()
    },
    read: (file) => readFileSync(pathOf(file), 'utf8'),
    write: (file, text) => {
      mkdirSync(dirname(pathOf(file)), { recursive: true })
      writeFileSync(pathOf(file), text)
    },
    merge: (file, settings) => {
      const document = parseDocument(machine.read(file))
      const isMapping = (value): boolean => typeof value === 'object' && value !== null && !Array.isArray(value)
      const lay = (path: string[], value, known): void => {
        if (!isMapping(value) || !isMapping(known)) document.setIn(path, value)
        else for (const [key, inner] of Object.entries(value)) lay([...path, key], inner, known[key])
      }
      lay([], settings, document.toJS())
      machine.write(file, document.toString({ lineWidth: 0 }))
    },
    destroy: async () => {
      // Jest does not say where a test has run out of time, and the evidence ends with the machine.
      if (unfinished.length > 0) {
        const { stdout } = spawnSync('nsenter', bash, { env, input: SHOW_STATE, timeout: 30_000 })
        console.error(`${name}# ${unfinished[0]}\nhas not ended. The machine has:\n${stdout}`)
      }
      if (existsSync(pathOf(SERVER_LOG))) machine.read(SERVER_LOG).split('\n').forEach(noteAnswerFailure)
      first.stdin.destroy()
      await ended
    },
  }
  await machine.run('cd')
  return machine
}
