/**
 * Memoizes a computation: keeps its result until one of its inputs changes. Typed arrays are compared by content, because the health table
 * changes in place: that takes microseconds, and no writer has to announce a change. All other inputs are compared by identity.
 */
export class Memo<Result> {
  readonly #byOwner = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly result: Result }>()

  /**
   * Each `owner` has one result, which is freed with it. `inputs` must hold everything else that `compute` reads and that can change.
   * Callers share the result, and must not change it.
   */
  of(owner: object, inputs: readonly unknown[], compute: () => Result): Result {
    const last = this.#byOwner.get(owner)
    if (last?.inputs.length === inputs.length && inputs.every((input, i) => isSame(input, last.inputs[i])))
      return last.result
    const copies = inputs.map((input) => (ArrayBuffer.isView(input) ? octetsOf(input).slice() : input))
    const result = compute()
    this.#byOwner.set(owner, { inputs: copies, result })
    return result
  }
}

function isSame(present: unknown, kept: unknown): boolean {
  if (!ArrayBuffer.isView(present) || !ArrayBuffer.isView(kept)) return Object.is(present, kept)
  return Buffer.compare(octetsOf(present), octetsOf(kept)) === 0
}

function octetsOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength)
}
