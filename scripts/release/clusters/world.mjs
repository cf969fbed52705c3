// @ts-check
/** What both scenarios need: the router with its mocks, a clone of this tree, and a Docker host that builds the image from it. */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT, run } from '../../run.mjs'
import { LAB, lab, MACHINES, on } from './lab.mjs'
import { writeNodeImages } from './node-images.mjs'

/** The address at which the router answers in place of the root servers. Name servers ask it to find out whether they are cut off. */
export const CONTROL = '10.0.0.1:53'
/** The URL of the receiver of pages and tickets. */
export const RECEIVER = 'http://10.0.0.1:8080/'
/** The file that gets a line for each page and ticket. */
export const NOTICES = join(LAB, '0/notices')

const RECEIVE = `require('http').createServer(async (request, response) => {
  const { severity, kind, status, text } = JSON.parse(Buffer.concat(await request.toArray()))
  require('fs').appendFileSync('notices', [severity, kind, status, text.split('\\n')[0]].join(' ') + '\\n')
  response.end()
}).listen(8080, '10.0.0.1')`

/** Starts the router with its mocks, and loads the images that the lab needs. */
export async function startWorld() {
  await lab('world')
  await lab('image', 'docker.io/library/traefik:3', 'traefik')
  await writeNodeImages(join(LAB, 'bases'))
  copyTree()
  writeFileSync(join(LAB, 'receive.cjs'), RECEIVE)
  await on(
    'operator',
    `ln -s $LAB/clone windrose; touch notices
    setsid node $LAB/receive.cjs &> receiver.log < /dev/null &
    dnsmasq -C /dev/null -u root -g root --no-hosts --no-resolv --local=/#/ --bind-interfaces --listen-address=10.0.0.1 --log-facility=$HOME/dns.log`,
  )
  console.log(await lab('docker', MACHINES.docker))
  await on('docker', 'ln -s $LAB/clone windrose')
}

/** Copies this tree into the lab. Its users may be unable to read the tree, or the Node.js that runs it. */
export function copyTree() {
  const clone = join(LAB, 'clone')
  const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: ROOT })
  mkdirSync(clone, { recursive: true })
  execFileSync('sh', ['-c', 'tar -c --null --ignore-failed-read -T - | tar -x -C "$0"', clone], {
    cwd: ROOT,
    input: files,
  })
  for (const part of ['bin', 'dist/bundle', 'package.json'])
    cpSync(join(ROOT, 'packages/cli', part), join(LAB, 'program', part), { recursive: true })
  cpSync(process.execPath, join(LAB, 'bin/node'), { force: false })
  run('ln', ['-sf', '../program/bin/windrose.js', join(LAB, 'bin/windrose')])
  run('chmod', ['-R', 'go+rX', ...['clone', 'program', 'bin', 'bases'].map((name) => join(LAB, name))])
}
