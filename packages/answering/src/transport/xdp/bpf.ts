import type { Libc } from '@windrose/system'
import { SocketError, sharedOctets } from '../../sockets/udp-socket.ts'
import { INSTRUCTION_OCTETS } from './bpf-assembler.ts'

/*
 * The system call bpf(2). Creating needs capabilities; using a descriptor does not. Each function throws a SocketError unless it
 * says otherwise.
 */

/** The types of BPF maps that the filter uses. */
export const MapType = { hash: 1, array: 2, longestPrefix: 11, xdpSockets: 17 } as const

/** Values by their keys, both in hexadecimal digits. */
export type MapEntries = ReadonlyMap<string, string>

/** Returns the descriptor of a new map. */
export function createMap(libc: Libc, type: number, keyOctets: number, valueOctets: number, entries: number): number {
  const flags = type === MapType.longestPrefix ? NO_PREALLOCATION : 0
  return need(libc, 'creating a BPF map', bpf(libc, Command.createMap, [type, keyOctets, valueOctets, entries, flags]))
}

/** Loads an XDP program and returns its descriptor. It accepts frames in several buffers, as drivers demand for large MTUs. */
export function loadProgram(libc: Libc, code: Uint8Array): number {
  const name = new Uint32Array(new TextEncoder().encode('windrose'.padEnd(16, '\0')).buffer)
  const count = code.length / INSTRUCTION_OCTETS
  const licence = new TextEncoder().encode('MIT\0')
  const fields = [PROGRAM_TYPE_XDP, count, code, licence, 0, 0, 0, 0, 0, HAS_FRAGMENTS, ...name, 0, ATTACH_XDP]
  return need(libc, 'loading the XDP program', bpf(libc, Command.loadProgram, fields))
}

/** Runs a program in the driver of an interface, until the last copy of the returned descriptor is closed. */
export function linkProgram(libc: Libc, program: number, interfaceIndex: number): number {
  const fields = [program, interfaceIndex, ATTACH_XDP, DRIVER_MODE]
  return need(libc, 'attaching the XDP program', bpf(libc, Command.createLink, fields))
}

/** Has the filter send the queries of a queue to this socket. */
export function enterSocket(libc: Libc, map: number, queue: number, fd: number): void {
  need(libc, 'entering the AF_XDP socket', bpf(libc, Command.update, [map, 0, wordOf(queue), wordOf(fd)]))
}

/** Has the filter pass the queries of a queue to the kernel. Does not throw. */
export function removeSocket(libc: Libc, map: number, queue: number): void {
  bpf(libc, Command.delete, [map, 0, wordOf(queue)])
}

/** Makes a map hold exactly `entries`. Keys that it already has stay throughout. `before` is what it holds, if that is known. */
export function replaceEntries(
  libc: Libc,
  map: number,
  keyOctets: number,
  entries: MapEntries,
  before: MapEntries | undefined,
): void {
  for (const key of before?.keys() ?? listKeys(libc, map, keyOctets)) {
    if (!entries.has(key)) bpf(libc, Command.delete, [map, 0, Buffer.from(key, 'hex')])
  }
  for (const [key, value] of entries) {
    if (before?.get(key) === value) continue
    const fields = [map, 0, Buffer.from(key, 'hex'), Buffer.from(value, 'hex')]
    need(libc, 'writing to a BPF map', bpf(libc, Command.update, fields))
  }
}

/** A value of an array. */
export function readValue(libc: Libc, map: number, index: number, octets: number): Buffer {
  const value = Buffer.alloc(octets)
  need(libc, 'reading a BPF map', bpf(libc, Command.lookUp, [map, 0, wordOf(index), value]))
  return value
}

function listKeys(libc: Libc, map: number, keyOctets: number): string[] {
  const keys: string[] = []
  const next = Buffer.alloc(keyOctets)
  let last = new Uint8Array(0)
  while (bpf(libc, Command.nextKey, [map, 0, last, next]) === 0) {
    keys.push(next.toString('hex'))
    last = Uint8Array.from(next)
  }
  return keys
}

const Command = { createMap: 0, lookUp: 1, update: 2, delete: 3, nextKey: 4, loadProgram: 5, createLink: 28 } as const
const NO_PREALLOCATION = 1
const SYS_BPF: number = process.arch === 'arm64' ? 280 : 321
const PROGRAM_TYPE_XDP = 6
const ATTACH_XDP = 37
const DRIVER_MODE = 1 << 2
const HAS_FRAGMENTS = 1 << 5
/** The room for union bpf_attr: more than the part that is used here. The rest must be zero. */
const ATTRIBUTE_OCTETS = 128

/**
 * Makes the bpf system call. `fields` are those of the command's union bpf_attr: a number is a word of 32 bits, and an array is a pointer
 * to its octets, or a null pointer if it is empty. What the kernel writes there is copied back.
 */
function bpf(libc: Libc, command: number, fields: readonly (number | Uint8Array)[]): number {
  const arrays = fields.filter((field) => typeof field !== 'number')
  const memory = sharedOctets(arrays.reduce((sum, { length }) => sum + length, ATTRIBUTE_OCTETS))
  const view = new DataView(memory.buffer)
  const base = libc.addressOf(memory)
  const places = new Map<Uint8Array, number>()
  let at = 0
  let free = ATTRIBUTE_OCTETS
  for (const field of fields) {
    if (typeof field === 'number') view.setUint32(at, field, true)
    else if (field.length > 0) {
      view.setBigUint64(at, base + BigInt(free), true)
      memory.set(field, free)
      places.set(field, free)
      free += field.length
    }
    at += typeof field === 'number' ? 4 : 8
  }
  const result = libc.syscall(SYS_BPF, command, base, ATTRIBUTE_OCTETS)
  for (const [array, place] of places) array.set(memory.subarray(place, place + array.length))
  return result
}

function need(libc: Libc, step: string, result: number): number {
  if (result < 0) throw new SocketError(step, libc.errno())
  return result
}

function wordOf(number: number): Uint8Array {
  return new Uint8Array(Uint32Array.of(number).buffer)
}
