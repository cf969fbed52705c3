/** The npm package, installed without a network, and the figures of its program. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../../run.mjs'
import { answersRight } from './answers-right.mjs'
import { claim, figure } from './outcome.mjs'

const seconds = (since) => (performance.now() - since) / 1000

/** Returns the installed command. */
export async function verifyNpmPackage(file, room) {
  // The database hardly compresses, and its size does not depend on the program.
  const database = statSync(join(ROOT, 'geo-data/included.mmdb.gz')).size
  figure('npm package without its geo database', (statSync(file).size - database) / 1e6, 6, 'MB')
  const prefix = join(room, 'npm')
  execFileSync('npm', ['install', '--global', '--offline', '--silent', '--prefix', prefix, file])
  const modules = execFileSync('npm', ['ls', '--global', '--all', '--parseable', '--prefix', prefix]).toString().trim()
  figure('npm package: dependencies', modules.split('\n').length - 2, 0, 'packages')
  const command = join(prefix, 'bin/windrose')
  const starts = Array.from({ length: 5 }, () => {
    const began = performance.now()
    execFileSync(command, ['--version'])
    return seconds(began)
  })
  figure('windrose --version', Math.min(...starts), 0.3, 's')
  // How soon it answers depends on the machine. The benchmark's suite "cold" compares that with another version.
  claim('windrose serve gives the right answer', await answersRight([command], room))
  verifyDemo(command)
  return command
}

/** In a network of its own, for it has fixed addresses. */
function verifyDemo(command) {
  const demo = spawn('unshare', ['--net', 'sh', '-c', `ip link set lo up; exec ${command} demo`], { stdio: 'ignore' })
  const run = (...args) =>
    spawnSync('nsenter', ['-t', demo.pid, '--net', command, ...args], { encoding: 'utf8' }).stdout
  const isAnswered = (address) => {
    for (const began = performance.now(); seconds(began) < 60; execFileSync('sleep', ['0.2'])) {
      if (run('query', 'www.gslb.example', '--client', '81.2.69.0/24').includes(` ${address}\n`)) return true
    }
    return false
  }
  const isNearest = isAnswered('127.0.1.10')
  run('demo', 'kill', 'fra')
  claim(
    'windrose demo sends London to Frankfurt, and to Ashburn when Frankfurt is killed',
    isNearest && isAnswered('127.0.2.10'),
  )
  demo.kill()
}
