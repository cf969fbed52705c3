import { WORKER_CELLS, WorkerCell } from '@windrose/answering/threads/worker-cells'
import { attachXdp } from '@windrose/answering/transport/xdp/attachment'
import { enterSocket } from '@windrose/answering/transport/xdp/bpf'
import { FilterMaps } from '@windrose/answering/transport/xdp/filter-maps'
import { BATCH_OCTETS } from '@windrose/answering/transport/xdp/frame-batch'
import { NetworkReader } from '@windrose/answering/transport/xdp/network/network-reader'
import { readInterface } from '@windrose/answering/transport/xdp/network-interface'
import { XdpLoop } from '@windrose/answering/transport/xdp/xdp-loop'
import { mapXdpSocket } from '@windrose/answering/transport/xdp/xdp-socket'
import { loadLibc, nameThread } from '@windrose/system'
import { ECHOING } from './echoing.ts'

/** Entry point of the XDP echo: it echoes on the first queue of an interface until it is stopped. `INTERFACE ADDRESS PORT`. */
const [name, address, port] = process.argv.slice(2) as [string, string, string]
const libc = await loadLibc()
if ('problem' in libc) throw new Error(libc.problem)
nameThread(libc, 'xdp-0')

const attachment = await attachXdp(libc, name)
if ('problem' in attachment) throw new Error(`${name}: ${attachment.problem}`)
const { mtu } = readInterface(libc, name)!
const socket = attachment.queues[0]!
const cells = new Int32Array(new SharedArrayBuffer(WORKER_CELLS * 4))
cells[WorkerCell.mtu] = mtu
const mappings = mapXdpSocket(libc, socket, [])
const network = new NetworkReader(libc, [{ address, family: 4, port: Number(port) }]).read()
if (network instanceof Error) throw network
new FilterMaps(libc, attachment).takeQueries(network)
enterSocket(libc, attachment.sockets, 0, socket.fd)
new XdpLoop({ ...ECHOING, libc, fd: socket.fd, mappings, batch: new SharedArrayBuffer(BATCH_OCTETS), cells }).run()
