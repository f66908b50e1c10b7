import { join } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { connectToDaemon } from '../clients/listener.js';
import { listen } from '../os/net/sockets.js';
import { CLIENT, type LabLayout } from './layout.js';

/** The error of the action `status` for a node that is off. */
export const IS_OFF = 'the node is off';

/** @throws CibError if the action fails */
export type SwitchPower = (action: string, node: string) => Promise<void>;

const socketOf = (layout: LabLayout): string => join(layout.nodeDirectory(CLIENT), 'power');

/**
 * Runs power actions for namespaced nodes, which cannot kill each other directly. A request is one line; the reply is
 * an empty line or an error.
 */
export async function servePower(layout: LabLayout, act: SwitchPower): Promise<never> {
  await listen(socketOf(layout), 0o600, (connection) => {
    connection.onData(async (line) => {
      const [action = '', node = ''] = line.toString().trim().split(/\s/);
      let problem = '';
      try {
        await act(action, node);
      } catch (error) {
        problem = (error as Error).message;
      }
      connection.send(Buffer.from(`${problem}\n`));
      connection.end();
    });
  });
  return new Promise(() => {});
}

/**
 * Requests a power action from inside a node.
 * @throws CibError `ENOTCONN` without a server, `EIO` if the action fails
 */
export async function requestPower(layout: LabLayout, action: string, node: string): Promise<void> {
  const { stream } = await connectToDaemon([socketOf(layout)]);
  const answer = await new Promise<string>((resolve) => {
    let text = '';
    stream.listen(
      (chunk) => {
        text += chunk.toString();
      },
      () => resolve(text),
    );
    stream.write(Buffer.from(`${action} ${node}\n`));
  });
  if (answer !== '\n') throw new CibError('EIO', answer.trim() || "lost the connection to the lab's power switch");
}
