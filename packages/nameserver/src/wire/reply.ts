/** Properties of the response while it is made. One per exchange, overwritten by each packet. */
export class Reply {
  /** Prefix length for which the answer is valid (RFC 7871 7.2.1); 0 until steering sets it. */
  scope = 0
  /** The source has reached its rate limit and gets no records over UDP. */
  isLimited = false
  /** Octets of the response's OPT; 0 if the query had none (RFC 6891 6.1.1). */
  optLength = 0
  /** Octets reserved for a TSIG record at the end. */
  tsigLength = 0
  /** Info code of the extended error (see `addExtendedError`), or 0. */
  infoCode = 0
  /** The upper bits of the rcode, which only an OPT can hold (RFC 6891 6.1.3). */
  extendedRcode = 0
  /** Index of the first service that answers; -1 if none does. */
  service = -1
  /** The client's class in the client map of `service`. */
  clientClass = 0
}
