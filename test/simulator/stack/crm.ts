/** The real crm on a simulated node. Time passes only while it waits for the cluster, so that runs are reproducible. */
import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { CibError } from '../../../cib/result/error.js';
import { attributesOver } from '../../../lib/clients/attributes/live.js';
import type { Connection } from '../../../lib/clients/connection.js';
import { controllerOver } from '../../../lib/clients/controller/controller.js';
import type { Outside, ShellOptions } from '../../../shell/session.js';
import { bench } from '../../shell/harness.js';
import { EPOCH_MS } from '../host.js';
import type { Machine } from './machine.js';
import type { Site } from './site.js';

const TIMEOUT_MS = 240_000;
/** The product's limit on a request to the DC is in real time. */
const REQUEST_TIMEOUT_MS = 10_000;

/** @returns the JSON document */
export async function runCrm(site: Site, machine: Machine, home: string, line: string, options: Partial<ShellOptions>) {
  const { timeline } = site;
  let waiting = 0;
  const awaited = <T>(promise: Promise<T>): Promise<T> => {
    waiting++;
    return promise.finally(() => waiting--);
  };
  const connect = async (daemon: 'attributes' | 'controller'): Promise<Connection> => {
    const connection = await machine.connect(machine.system, daemon, 'crm');
    const request = <Reply>(body: object) =>
      new Promise<Reply>((resolve, reject) => {
        const cancel = timeline.after(REQUEST_TIMEOUT_MS, () => reject(new CibError('ETIME')));
        connection.request<Reply>(body).then(resolve, reject).finally(cancel);
      });
    return { ...connection, request: (body) => awaited(request(body)) };
  };
  const outside: Outside = {
    async cib() {
      const client = await machine.openCib(machine.system, 'crm');
      return {
        ...client,
        call: (request) => awaited(client.call(request)),
        queryText: (request) => awaited(client.queryText(request)),
        history: (...args: Parameters<typeof client.history>) => awaited(client.history(...args)),
        subscribe: (...args: Parameters<typeof client.subscribe>) => awaited(client.subscribe(...args)),
      };
    },
    sleep: (milliseconds, signal) =>
      awaited(
        new Promise((resolve) => {
          timeline.after(milliseconds, resolve);
          signal?.addEventListener('abort', () => resolve());
        }),
      ),
    daemons: {
      attributes: async () => attributesOver(await connect('attributes')),
      controller: async () => controllerOver(await connect('controller')),
      fencer: () => Promise.reject(new CibError('ENOTCONN')),
    },
  };
  const { run, stdout } = bench(home, {
    ...{ outside, env: { CIB_file: '', METRONOME_DIR: home }, clock: () => EPOCH_MS + timeline.now },
    options: { ...options, format: 'json', settings: [['core.check_frequency', 'never']] },
  });
  let isDone = false;
  const ended = run(line).finally(() => {
    isDone = true;
  });
  const deadline = timeline.now + TIMEOUT_MS;
  while (!isDone) {
    await setImmediate();
    if (waiting > 0) await timeline.play(1000, () => isDone || waiting === 0);
    if (timeline.now > deadline) assert.fail(`crm ${line} does not end\n${site.log.slice(-10).join('\n')}`);
  }
  await ended;
  return JSON.parse(stdout());
}
