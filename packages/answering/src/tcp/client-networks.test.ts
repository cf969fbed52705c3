import { readAddress } from '@windrose/ip'
import { ClientNetworks } from './client-networks.ts'

describe('choosing a connection to close', () => {
  const clientAt = (address: string) => ({ address, source: readAddress(address)! })

  function nextAfter(addresses: readonly string[], touched: readonly number[] = []): string | undefined {
    const clients = addresses.map(clientAt)
    const networks = new ClientNetworks<(typeof clients)[number]>()
    for (const client of clients) networks.add(client)
    for (const i of touched) networks.touch(clients[i]!)
    return networks.next()?.address
  }

  test('a full server closes a connection of the /24 or /56 with the most connections, not the one that was idle longest', () => {
    expect(nextAfter(['192.0.2.1', '198.51.100.1', '198.51.100.2', '203.0.113.1'])).toBe('198.51.100.1')
    expect(nextAfter(['192.0.2.1', '2001:db8::1', '2001:db8:0:ff::1', '2001:db8:0:100::1'])).toBe('2001:db8::1')
  })

  test('among networks with equally many connections, the connection that was idle longest is closed', () => {
    expect(nextAfter(['192.0.2.1', '198.51.100.1', '198.51.100.2'], [1])).toBe('198.51.100.2')
    expect(nextAfter(['192.0.2.1', '198.51.100.1', '203.0.113.1'], [0])).toBe('198.51.100.1')
  })

  test('the next largest network is chosen after the largest one has left, and none if there are no connections', () => {
    const clients = ['192.0.2.1', '198.51.100.1', '198.51.100.2'].map(clientAt)
    const networks = new ClientNetworks<(typeof clients)[number]>()
    for (const client of clients) networks.add(client)
    networks.delete(clients[1]!)
    networks.delete(clients[2]!)
    expect(networks.next()).toBe(clients[0])
    networks.delete(clients[0]!)
    networks.touch(clients[0]!)
    expect(networks.next()).toBeUndefined()
  })
})
