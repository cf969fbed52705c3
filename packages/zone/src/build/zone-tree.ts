import { type FileRr, type Name, Rclass } from '@windrose/dns'
import type { SteeredName } from '../zone.ts'
import type { NameTable } from './name-table.ts'
import type { RecordTable } from './record-table.ts'

/**
 * A zone while it is built: its names, with the records and steered names of each. Nodes and rows are numbers. Records become
 * objects only when they are asked for, so a check first narrows the nodes down by `nodesWith`, `size` or `has`.
 */
export class ZoneTree {
  readonly names: NameTable
  readonly table: RecordTable
  /** The steered names of each node. */
  readonly steered: ReadonlyMap<number, readonly SteeredName[]>
  /** The nodes that are the apexes of other served zones. */
  readonly children: ReadonlySet<number>
  /** The rows by node, then by type, then in the order of the files. */
  rows: Int32Array = new Int32Array(0)
  /** By node: where its rows begin. One more entry has the end. */
  readonly firsts: Int32Array

  /** No name may be added afterwards. */
  constructor(
    names: NameTable,
    table: RecordTable,
    steered: ReadonlyMap<number, readonly SteeredName[]>,
    children: ReadonlySet<number>,
  ) {
    this.children = children
    this.names = names
    this.table = table
    this.steered = steered
    this.firsts = new Int32Array(names.count + 1)
    this.sort()
  }

  /** Sorts the rows again, after some were added or dropped. */
  sort(): void {
    const { table, firsts } = this
    firsts.fill(0)
    for (let row = 0; row < table.count; row++) {
      if (table.node(row) >= 0) firsts[table.node(row)]!++
    }
    for (let node = 1; node < firsts.length; node++) firsts[node]! += firsts[node - 1]!
    const rows = new Int32Array(firsts.at(-1)!)
    for (let row = table.count - 1; row >= 0; row--) {
      if (table.node(row) >= 0) rows[--firsts[table.node(row)]!] = row
    }
    const byType = (a: number, b: number): number => table.rtype(a) - table.rtype(b) || a - b
    for (let node = 0; node < this.names.count; node++) {
      const end = firsts[node + 1]!
      let at = firsts[node]! + 1
      while (at < end && byType(rows[at - 1]!, rows[at]!) < 0) at++
      if (at < end) rows.subarray(firsts[node], end).sort(byType)
    }
    this.rows = rows
  }

  /** Where the RRset that begins at this position of `rows` ends. */
  rrsetEnd(first: number): number {
    const { table, rows } = this
    const end = this.firsts[table.node(rows[first]!) + 1]!
    const rtype = table.rtype(rows[first]!)
    let at = first + 1
    while (at < end && table.rtype(rows[at]!) === rtype) at++
    return at
  }

  owner(node: number): Name {
    return this.names.name(node)
  }

  /** The number of the node's records. */
  size(node: number): number {
    return this.firsts[node + 1]! - this.firsts[node]!
  }

  has(node: number, rtype: number): boolean {
    for (let at = this.firsts[node]!; at < this.firsts[node + 1]!; at++) {
      if (this.table.rtype(this.rows[at]!) === rtype) return true
    }
    return false
  }

  /** The nodes that have records of a type, in ascending order. */
  nodesWith(rtype: number): readonly number[] {
    const { table, rows } = this
    const nodes: number[] = []
    for (let at = 0; at < rows.length; at++) {
      if (table.rtype(rows[at]!) === rtype && nodes.at(-1) !== table.node(rows[at]!)) nodes.push(table.node(rows[at]!))
    }
    return nodes
  }

  /** The node's records whose types pass a test, in the order of the files. */
  recordsAt(node: number, isWanted: (rtype: number) => boolean): readonly FileRr[] {
    const wanted: number[] = []
    for (let at = this.firsts[node]!; at < this.firsts[node + 1]!; at++) {
      if (isWanted(this.table.rtype(this.rows[at]!))) wanted.push(this.rows[at]!)
    }
    return wanted.sort((a, b) => a - b).map((row) => this.record(row))
  }

  recordsOfType(node: number, rtype: number): readonly FileRr[] {
    return this.recordsAt(node, (other) => other === rtype)
  }

  record(row: number): FileRr {
    const { table } = this
    return {
      owner: this.owner(table.node(row)),
      rtype: table.rtype(row),
      rclass: Rclass.IN,
      ttl: table.ttl(row),
      rdata: table.rdata(row),
      position: table.position(row),
    }
  }
}
