/** Copies the names of children from the arena into the form that a reply has on the wire. */
import { JuteWriter } from '@quorate/protocol';
import { Int, NO_NODE, type NodeHandle, type ZnodePages } from './znode-pages.js';

/** The largest piece with several names, in bytes. */
const PIECE_BYTES = 64 * 1024;

export class NameEncoder {
  /** A scratch buffer, which holds nothing between two pieces. */
  private readonly bytes = new Uint8Array(PIECE_BYTES);
  private readonly view = new DataView(this.bytes.buffer);

  /** Yields the names of a znode and its later siblings, each after its length. */
  *pieces(rows: ZnodePages, first: NodeHandle): Generator<Uint8Array, void> {
    for (let node = first; node !== NO_NODE;) {
      const { piece, next } = this.pieceFrom(rows, node);
      node = next;
      yield piece;
    }
  }

  private pieceFrom(rows: ZnodePages, first: NodeHandle): { readonly piece: Uint8Array; readonly next: NodeHandle } {
    const { bytes, view } = this;
    let length = 0;
    let next = first;
    while (next !== NO_NODE) {
      const end = rows.blobs.writeName(rows.blobOf(next), bytes, view, length);
      if (end > PIECE_BYTES) break;
      length = end;
      next = rows.int(next, Int.nextSibling) as NodeHandle;
    }
    if (length > 0) return { piece: bytes.slice(0, length), next };
    const writer = new JuteWriter();
    writer.buffer(rows.nameBytes(first));
    return { piece: writer.take(), next: rows.int(first, Int.nextSibling) as NodeHandle };
  }
}
