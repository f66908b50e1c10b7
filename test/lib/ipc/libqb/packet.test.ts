import { endianness } from 'node:os';
import t from 'tap';
import { readPacket, writePacket } from '../../../../lib/ipc/libqb/packet.js';

/**
 * Message 7, of 45 bytes, of which 5 are `<a/>` and its end.
 * @param rest the last 12 bytes of the header
 */
const packet = (rest: string): Buffer =>
  Buffer.from(
    `0700000000000000 2d00000000000000 0000000000000000 05000000 ${rest} 3c612f3e00`.replaceAll(' ', ''),
    'hex',
  );

t.test('a client is answered with the header that it has sent', { skip: endianness() !== 'LE' }, async (t) => {
  for (const [layout, waiting, plain] of [
    ['compressing', '00000000 00020000 01000000', '00000000 00000000 01000000'],
    ['multipart', '00020000 01000000 00000000', '00000000 01000000 00000000'],
  ] as const) {
    const request = readPacket(packet(waiting));
    t.match(request, { id: 7, layout, waits: true, message: { name: 'a' } });
    t.match(readPacket(packet(plain)), { layout, waits: false });
    t.same(writePacket(request, request.message), packet(plain));
    for (const length of [0, 20, 44]) t.throws(() => readPacket(packet(plain).subarray(0, length)), { code: 'EPROTO' });
  }
  t.throws(() => readPacket(packet('00000000 00000000 02000000')), /version 2/);
});
