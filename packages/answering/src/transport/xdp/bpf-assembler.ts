/* The few BPF instructions that the filter needs, and their encoding (RFC 9669), for little-endian processors. */

/**
 * A register of BPF. r0 is a result, r1 to r5 are arguments that a call destroys, r6 to r9 survive calls, and r10 points behind the stack.
 */
export type BpfRegister = `r${0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10}`
type Operand = BpfRegister | number
type Size = 1 | 2 | 4 | 8

interface Instruction {
  readonly opcode: number
  readonly destination?: BpfRegister
  readonly source?: BpfRegister
  /** The offset of a memory access, or the label that a jump goes to. */
  readonly offset?: number | string
  readonly immediate?: number
}

/** Instructions, and labels between them. */
export type BpfCode = Instruction | string | readonly BpfCode[]

const SIZES = { 4: 0x00, 2: 0x08, 1: 0x10, 8: 0x18 } as const
const OPERATIONS = { '+=': 0x07, '-=': 0x17, '&=': 0x57, '<<=': 0x67, '>>=': 0x77, '=': 0xb7 } as const
const CONDITIONS = { '==': 0x15, '>': 0x25, '>=': 0x35, '&': 0x45, '!=': 0x55 } as const
const FROM_REGISTER = 0x08

/** Loads `size` octets from `base + offset` into a register. */
export function load(size: Size, destination: BpfRegister, base: BpfRegister, offset: number): BpfCode {
  return { opcode: 0x61 | SIZES[size], destination, source: base, offset }
}

/** Stores `size` octets at `base + offset`. */
export function store(size: Size, base: BpfRegister, offset: number, value: Operand): BpfCode {
  const what = typeof value === 'number' ? { opcode: 0x62, immediate: value } : { opcode: 0x63, source: value }
  return { ...what, opcode: what.opcode | SIZES[size], destination: base, offset }
}

/** Arithmetic with 64 bits. */
export function compute(destination: BpfRegister, operation: keyof typeof OPERATIONS, operand: Operand): BpfCode {
  return { ...withOperand(OPERATIONS[operation], operand), destination }
}

/** Turns 16 bits that were loaded from a packet into their number. */
export function fromNetworkOrder(destination: BpfRegister): BpfCode {
  return { opcode: 0xdc, destination, immediate: 16 }
}

/** Jumps to a label if a comparison without signs holds. `&` holds if the two have a bit in common. */
export function jumpIf(left: BpfRegister, condition: keyof typeof CONDITIONS, right: Operand, label: string): BpfCode {
  return { ...withOperand(CONDITIONS[condition], right), destination: left, offset: label }
}

/** Jumps to a label. */
export function jump(label: string): BpfCode {
  return { opcode: 0x05, offset: label }
}

/** Loads a map into a register. The source field signals to the kernel that the number is the descriptor of a map. */
export function loadMap(destination: BpfRegister, fd: number): BpfCode {
  return [{ opcode: 0x18, destination, source: 'r1', immediate: fd }, { opcode: 0 }]
}

/** Calls a helper function of the kernel. */
export function call(helper: number): BpfCode {
  return { opcode: 0x85, immediate: helper }
}

/** Ends the program with the result in r0. */
export const EXIT: BpfCode = { opcode: 0x95 }
/** The size of one instruction. */
export const INSTRUCTION_OCTETS = 8

/** Resolves the labels, and encodes the instructions for the kernel. */
export function assemble(code: BpfCode): Uint8Array {
  const instructions: Instruction[] = []
  const labels = new Map<string, number>()
  const collect = (part: BpfCode): void => {
    if (typeof part === 'string') labels.set(part, instructions.length)
    else if ('opcode' in part) instructions.push(part)
    else part.forEach(collect)
  }
  collect(code)
  const view = new DataView(new ArrayBuffer(instructions.length * INSTRUCTION_OCTETS))
  for (const [i, { opcode, destination = 'r0', source = 'r0', offset = 0, immediate = 0 }] of instructions.entries()) {
    if (typeof offset === 'string' && !labels.has(offset)) throw new Error(`no label "${offset}"`)
    const at = i * INSTRUCTION_OCTETS
    view.setUint8(at, opcode)
    view.setUint8(at + 1, Number(destination.slice(1)) | (Number(source.slice(1)) << 4))
    view.setInt16(at + 2, typeof offset === 'string' ? labels.get(offset)! - i - 1 : offset, true)
    view.setInt32(at + 4, immediate, true)
  }
  return new Uint8Array(view.buffer)
}

function withOperand(opcode: number, operand: Operand): Instruction {
  return typeof operand === 'number'
    ? { opcode, immediate: operand }
    : { opcode: opcode | FROM_REGISTER, source: operand }
}
