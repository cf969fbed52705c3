import { parseArgs } from 'node:util'
import { startServer } from '../support/server.ts'
import { Answers } from './answers.ts'
import { Changes } from './changes.ts'
import { compareResources, measureAtRest } from './resources.ts'
import { CONFIGURATION, printZone, SITES } from './world.ts'

const USAGE = `Usage: npm run soak [-- --minutes N]

Asks a server of its own on loopback for names that are steered, static or not there, over UDP and TCP, while sites fail and
come back and a zone of 100,000 records is edited. Checks every answer. Ends with 1 where one was wrong or lost, or where memory,
descriptors or threads grow. 3 minutes by default, and two rests of over a minute in which these are measured.
`
const { values } = parseArgs({
  options: { minutes: { type: 'string', default: '3' }, help: { type: 'boolean', default: false } },
})
const minutes = Number(values.minutes)
if (values.help || !(minutes > 0)) {
  console.log(USAGE)
  process.exit(values.help ? 0 : 2)
}

const changes = new Changes()
await changes.openOrigins()
// A soak has the machine to itself, so the threads keep the priorities of production.
const server = await startServer(
  { 'windrose.yaml': CONFIGURATION, 'soak.example.zone': printZone(0) },
  { env: { NODE_OPTIONS: '' } },
)
const pid = server.running.process.pid!
try {
  const answers = new Answers(server.port, changes)
  console.log(`${minutes} minutes with ${SITES.length} sites, pid ${pid}`)
  const playAndRest = async (share: number) => {
    const end = performance.now() + share * minutes * 60_000
    await changes.readHealth(server)
    const played = Promise.all([answers.ask(end), changes.failSites(end), changes.reload(server, end)])
    await Promise.all([played, changes.watchHealth(server, played)])
    return measureAtRest(pid)
  }
  const resources = compareResources(await playAndRest(1 / 4), await playAndRest(3 / 4))
  const { asked, wrong, lost } = answers
  const { reloads, turns, late } = changes
  console.log(`${asked} queries, ${reloads} reloads, ${turns} changes of health`)
  for (const text of [...wrong.slice(0, 20), ...late]) console.log(`  ${text}`)
  const lines = [
    `wrong        ${wrong.length}`,
    `lost         ${lost}`,
    `late health  ${late.length}`,
    ...resources.map(({ line }) => line),
  ]
  console.log(lines.join('\n'))
  const code = await server.stop()
  if (code !== 0) console.log(`the server ended with ${code}`)
  process.exitCode =
    wrong.length + lost + late.length === 0 && resources.every(({ isFlat }) => isFlat) && code === 0 ? 0 : 1
} finally {
  await server.stop()
  await changes.closeOrigins()
}
process.exit()
