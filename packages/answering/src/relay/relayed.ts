/** What an answering thread passes to the main thread. */
export type Relayed =
  /** `zone` is the key of a name. Without it, any zone may have changed. */
  | { readonly kind: 'notify'; readonly zone?: string }
  | { readonly kind: 'update'; readonly update: RelayedUpdate; readonly way: number | DatagramRoute }

/** An UPDATE whose signature was valid. */
export interface RelayedUpdate {
  readonly packet: Uint8Array
  /** The sender's address: 4 or 16 octets. */
  readonly source: Uint8Array
  readonly isTcp: boolean
}

/** All that is needed to respond to a datagram from the address that was asked. */
export interface DatagramRoute {
  readonly fd: number
  /** The sender, as a struct sockaddr. */
  readonly peer: Uint8Array
  /** Control data with the source address of the response; empty if the socket has only one. */
  readonly control: Uint8Array
}

/** Sends a response by a route, from the main thread. */
export type SendDatagram = (route: DatagramRoute, response: Uint8Array) => void

/** The main thread's response to the update with this `way`; undefined if there is none. */
export interface RelayedResponse {
  readonly way: number
  readonly response: Uint8Array | undefined
}

/** Messages of each kind that one thread may have waiting at the main thread. */
export const RELAYED_MAX = 256
