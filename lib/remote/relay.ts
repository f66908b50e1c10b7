/**
 * `metronome relay`: carries a shell and connections to the daemons over its standard input and output, for
 * `crm --host`. A frame's id is its channel. A `request` names a daemon, and gets `done` with the socket's path or
 * `failed`. Empty `data` closes a channel.
 */
import { spawn } from 'node:child_process';
import { CibError } from '../../cib/result/error.js';
import { connectToDaemon } from '../clients/listener.js';
import { encodeData, encodeFrame, FRAME, FrameReader } from '../ipc/frame.js';
import { DAEMONS, socketPaths } from '../ipc/location.js';
import { writeError } from '../ipc/message.js';
import type { Environment } from '../os/environment.js';
import type { Stream } from '../os/net/stream.js';
import { MARK } from './shell.js';

/** The number is the version of this protocol. */
export const RELAY_GREETING = `${MARK}relay 1\n`;
export const SHELL_CHANNEL = 0;
export const MAX_FRAME_BYTES = 0x7fff_ffff;

/** sshd notices a workstation that has vanished only if it has something to send. Until then, its leases stay. */
const KEEPALIVE_INTERVAL_MS = 10_000;

/** Resolves when the client has gone. The caller then exits, which closes the sockets. */
export function runRelay(env: Environment): Promise<void> {
  const { stdin, stdout } = process;
  const send = (bytes: Buffer | string): void => void stdout.write(bytes);
  const streams = new Map<number, Stream>();
  const shell = spawn('/bin/sh', [], { stdio: ['pipe', 'pipe', 'ignore'] });
  shell.stdin.on('error', () => {});
  shell.stdout.on('data', (chunk: Buffer) => send(encodeData(SHELL_CHANNEL, chunk)));

  async function open(channel: number, name: string): Promise<void> {
    try {
      const daemon = DAEMONS.find((each) => each === name);
      const { stream, path } = await connectToDaemon(daemon ? socketPaths(daemon, env) : []);
      streams.set(channel, stream);
      send(encodeFrame(FRAME.done, channel, path));
      stream.listen(
        (chunk) => send(encodeData(channel, chunk)),
        () => {
          streams.delete(channel);
          send(encodeData(channel));
        },
      );
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      send(encodeFrame(FRAME.failed, channel, writeError(error)));
    }
  }

  const reader = new FrameReader(MAX_FRAME_BYTES, (kind, channel, body) => {
    if (kind === FRAME.request) void open(channel, body.toString());
    else if (channel === SHELL_CHANNEL) shell.stdin.write(Buffer.from(body));
    else if (body.length > 0) streams.get(channel)?.write(Buffer.from(body));
    else streams.get(channel)?.end();
  });
  send(RELAY_GREETING);
  setInterval(() => send(encodeFrame(FRAME.ping, 0, '')), KEEPALIVE_INTERVAL_MS);
  return new Promise((resolve) => {
    stdin.on('data', (chunk: Buffer) => reader.push(chunk));
    for (const event of ['end', 'error']) stdin.on(event, () => resolve());
    for (const event of ['exit', 'error']) shell.on(event, () => resolve());
    stdout.on('error', () => resolve());
  });
}
