import { Running } from '../support/processes.ts'
import { describeAsRoot } from '../support/veth.ts'

describeAsRoot('the soak', () => {
  let soak: Running
  afterEach(() => soak?.stop())

  test('after a year, a fleet answers right, has forgotten no fault and has not grown, and a healthy one has sent nothing', async () => {
    soak = new Running(process.execPath, ['scripts/soak.mjs', '--built'])
    if ((await soak.closed) !== 0) throw new Error(soak.output)
    console.log(soak.output)
  }, 3_300_000)
})
