/** The array itself if it has room for `length` elements, otherwise a longer copy. */
export function grown<Table extends Int32Array | Uint8Array>(table: Table, length: number): Table {
  if (length <= table.length) return table
  const longer = new (table.constructor as new (length: number) => Table)(Math.max(length, 2 * table.length))
  longer.set(table)
  return longer
}

/** The number of slots for a hash table with open addressing: a power of two that leaves at least half of them empty. */
export function slotsFor(entries: number): number {
  let slots = 2
  while (slots < 2 * entries) slots *= 2
  return slots
}
