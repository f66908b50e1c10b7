/** Health checks over UDP. */
import { createHash, randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { isIP } from 'node:net';
import { type Check, payloadOf } from '../configuration/check.js';
import { patternOf } from '../configuration/pattern.js';
import { sipRequest } from './lines.js';

/** Send one datagram and return the first response. */
export async function exchange(
  { address, port }: Check,
  buildRequest: (from: { readonly address: string; readonly port: number }) => Buffer,
  signal: AbortSignal,
): Promise<Buffer> {
  const socket = createSocket(isIP(address) === 6 ? 'udp6' : 'udp4');
  try {
    return await new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => reject(new Error('timed out')), { once: true });
      socket.on('error', reject);
      socket.on('message', resolve);
      socket.on('connect', () => socket.send(buildRequest(socket.address())));
      // Only a connected socket receives ICMP errors. Without a callback, a failure to connect is an `error` event.
      socket.connect(port, address);
    });
  } finally {
    socket.close();
  }
}

export async function checkSip(check: Check, signal: AbortSignal): Promise<string> {
  const answer = await exchange(check, (from) => Buffer.from(sipRequest(check, 'UDP', from)), signal);
  const [status = ''] = answer.toString().split('\r\n');
  if (!/^SIP\/2\.0 200/.test(status)) throw new Error(status);
  return status;
}

const ACCESS_REQUEST = 1;
const ACCESS_ACCEPT = 2;
const USER_NAME = 1;
const USER_PASSWORD = 2;

/** Log in by RADIUS (RFC 2865). */
export async function checkRadius(check: Check, signal: AbortSignal): Promise<string> {
  const { secret, login, password } = check;
  const authenticator = randomBytes(16);
  const md5 = (...parts: (string | Buffer)[]) =>
    parts.reduce((hash, part) => hash.update(part), createHash('md5')).digest();
  const hidden = Buffer.alloc(Math.max(16, Math.ceil(Buffer.byteLength(password) / 16) * 16));
  hidden.write(password);
  for (let at = 0, last = authenticator; at < hidden.length; at += 16) {
    const key = md5(secret, last);
    for (let i = 0; i < 16; i++) hidden[at + i] = (hidden[at + i] as number) ^ (key[i] as number);
    last = hidden.subarray(at, at + 16);
  }
  const attribute = (type: number, value: Buffer) => Buffer.concat([Buffer.from([type, value.length + 2]), value]);
  const attributes = Buffer.concat([attribute(USER_NAME, Buffer.from(login)), attribute(USER_PASSWORD, hidden)]);
  const length = 20 + attributes.length;
  const head = Buffer.from([ACCESS_REQUEST, authenticator[0] as number, length >> 8, length & 255]);
  const answer = await exchange(check, () => Buffer.concat([head, authenticator, attributes]), signal);
  const expected = md5(answer.subarray(0, 4), authenticator, answer.subarray(20), secret);
  if (!expected.equals(answer.subarray(4, 20))) throw new Error('response does not match the shared secret');
  if (answer[0] !== ACCESS_ACCEPT) throw new Error('Access-Reject');
  return 'Success';
}

/** Send `request` and match the response against `receive`. */
export async function checkUdp(check: Check, signal: AbortSignal): Promise<string> {
  const answer = await exchange(check, () => Buffer.from(payloadOf(check)), signal);
  if (!patternOf(check.receive).test(answer.toString())) throw new Error('Response mismatch');
  return 'Success';
}
