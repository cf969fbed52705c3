import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { addServer, dir } from '../../testing/planned-fleet.ts'

const ZONE = join(dir, 'gslb/gslb.example.zone')

test('a zone file that is not UTF-8 keeps its octets when a server is added', async () => {
  const line = 't TXT "K\xf6ln" ; B\xfcro\n'
  appendFileSync(ZONE, line, 'latin1')
  await addServer()
  expect(readFileSync(ZONE, 'latin1')).toContain('ns3')
  expect(readFileSync(ZONE, 'latin1')).toContain(line)
})

test('a file with a no-break space is not edited', async () => {
  appendFileSync(ZONE, 't\u00a0TXT x\n')
  await expect(addServer()).rejects.toThrow(/gslb.example.zone: line \d+, column 2: a no-break space/)
})
