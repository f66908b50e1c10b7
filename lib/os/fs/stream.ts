/** Reads a pipe or a terminal as its data arrives. */
import { read } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { MAX_INPUT_BYTES, tooLarge } from './read.js';

const CHUNK_BYTES = 64 * 1024;
const RETRY_MS = 10;
const LINE_FEED = 0x0a;

/**
 * The next bytes, or none at the end of the input. The event loop keeps running meanwhile.
 * @throws system errors
 */
export async function readChunk(fd: number): Promise<Buffer> {
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  for (;;) {
    const length = await new Promise<number | undefined>((resolve, reject) => {
      read(fd, buffer, 0, CHUNK_BYTES, null, (error, count) => {
        // Another program may have made the descriptor non-blocking.
        if (error?.code === 'EAGAIN') resolve(undefined);
        else if (error) reject(error);
        else resolve(count);
      });
    });
    // A copy, because a read may fill only a small part of the buffer.
    if (length !== undefined) return Buffer.from(buffer.subarray(0, length));
    await pause(RETRY_MS);
  }
}

/**
 * The input in blocks of whole lines. Only the last block may lack its line feed.
 * @param source the name of the input, for errors
 * @throws system errors, CibError `EFBIG`
 */
export async function* lineBlocks(fd: number, source: string): AsyncGenerator<Buffer> {
  let unfinished: Buffer[] = [];
  let size = 0;
  for (let chunk = await readChunk(fd); chunk.length > 0; chunk = await readChunk(fd)) {
    size += chunk.length;
    if (size > MAX_INPUT_BYTES) throw tooLarge(source);
    const end = chunk.lastIndexOf(LINE_FEED) + 1;
    if (end > 0) {
      yield Buffer.concat([...unfinished, chunk.subarray(0, end)]);
      unfinished = [];
    }
    if (end < chunk.length) unfinished.push(chunk.subarray(end));
  }
  if (unfinished.length > 0) yield Buffer.concat(unfinished);
}
