import { Sender } from './sender.ts'

test('a server of 0.6.0 gets the lists without the hosts that lack an address', async () => {
  const sent = []
  const call = async (_, { lists }) => {
    if (lists.some((one) => one.lacksAddress)) throw new Error('invalid lists[0]: unknown field "lacksAddress"')
    sent.push(lists)
    return { refused: [] }
  }
  const log = { info: () => undefined }
  const sender = new Sender({ site: 'fra', source: 'k', recipients: [{ label: 'ns1', client: { call } }], log })
  const kept = { host: 'b.example', endpoints: [{ address: '192.0.2.1', ready: false }] }
  const lists = [{ host: 'a.example', endpoints: [], lacksAddress: true }, kept]
  expect([await sender.send(lists, new AbortController().signal), sent]).toEqual([true, [[kept]]])
})
