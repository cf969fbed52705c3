import type { BatchAnswering } from '@windrose/answering/transport/batch-answering'

const nothing = (): void => undefined

/** Takes the place of the name server in a transport's loop: each packet is sent back with QR set. */
export const ECHOING: Omit<BatchAnswering, 'cells'> = {
  answer: ({ packet, length }) => {
    packet[2]! |= 0x80
    return length
  },
  prefetch: nothing,
  takeUpdates: nothing,
  goesOn: () => true,
}
