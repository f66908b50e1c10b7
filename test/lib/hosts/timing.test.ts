import { join } from 'node:path';
import t from 'tap';
import { waitUntil } from '../../../lib/hosts/driver.js';
import type { HostEngine } from '../../../lib/hosts/hosts.js';

const CLOUD = 'totem {\ntoken: 30000\n}\n';
const CASES: [name: string, configuration: string, seconds: number][] = [
  ['token and consensus', CLOUD, 20 + 30 + 36],
  ['the vote of a quorum device', `${CLOUD}quorum {\ndevice {\nmodel: net\n}\n}\n`, 20 + 30 + 36 + 30],
  ['nothing, without a valid configuration', 'totem {\n', 20],
];

for (const [name, configuration, seconds] of CASES)
  t.test(`a wait on hosts is extended by ${name}`, async (t) => {
    let time = 0;
    const env = { COROSYNC_MAIN_CONFIG_FILE: join(t.testdir({ configuration }), 'configuration') };
    const context = { env, now: () => new Date(time), sleep: async (delay: number) => void (time += delay) };
    const engine = { context, interruption: { check() {} } } as unknown as HostEngine;
    await t.rejects(
      waitUntil(engine, async () => 'late', 20_000),
      { message: `late (waited ${seconds} seconds)` },
    );
    t.equal(time, 1000 * seconds);
  });
