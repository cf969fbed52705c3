/** The array itself if it has room for `length` elements, otherwise a longer copy. */
export function grown<Table extends Int32Array | Uint8Array>(table: Table, length: number): Table {
  if (length <= table.length) return table
  const longer = new (table.constructor as new (length: number) => Table)(Math.max(length, 2 * table.length))
  longer.set(table)
  return longer
}
