import { MessageChannel } from 'node:worker_threads'
import type { Runtime, Snapshot } from '@windrose/nameserver'
import { SnapshotIntake } from './snapshot-intake.ts'
import { WORKER_CELLS, WorkerCell } from './worker-cells.ts'

const service = (index: number, name: string) => ({ index, name }) as unknown as Snapshot['services'][number]

test('services that are sent in advance are used only when the rest of their snapshot has arrived', () => {
  const { port1, port2 } = new MessageChannel()
  const cells = new Int32Array(WORKER_CELLS)
  const runtime = {
    snapshot: { services: [service(0, 'web')] } as unknown as Snapshot,
    take: (next: Snapshot): void => {
      runtime.snapshot = next
    },
  }
  const intake = new SnapshotIntake(runtime as unknown as Runtime, { port: port2, cells, snapshot: runtime.snapshot })
  const names = (): readonly string[] => runtime.snapshot.services.map(({ name }) => name)
  const load = new Float64Array()
  port1.postMessage({ early: [service(0, 'new')] })
  port1.postMessage({ version: 1, load, changes: { parts: {}, services: [service(1, 'api')], count: 2 } })
  port1.postMessage({ early: [service(0, 'newer')] })
  intake.keepUp()
  expect(names()).toEqual(['web'])
  cells[WorkerCell.snapshotVersion] = 1
  intake.keepUp()
  expect([names(), cells[WorkerCell.takenVersion]]).toEqual([['new', 'api'], 1])
  intake.take([undefined, { version: 2, load, changes: { parts: {}, services: [], count: 1 } }])
  expect(names()).toEqual(['newer'])
  port1.close()
})
