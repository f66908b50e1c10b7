import t from 'tap';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { Disk } from '../daemon/cib/disk.js';
import { cibWith } from '../harness/cib.js';
import { Host } from './host.js';
import { FakeMembership } from './membership.js';
import { Random } from './random.js';
import { startCib } from './replicated-cib.js';
import { Timeline } from './timeline.js';

const NODES = [1, 2, 3].map((id) => ({ id, name: `node${id}` }));

const templates = Array.from({ length: 4000 }, (_, i) => {
  const attributes = `<instance_attributes id="t${i}-i"><nvpair id="t${i}-a" name="fake" value="${'x'.repeat(200)}"/>`;
  return `<template id="t${i}" class="ocf" provider="pacemaker" type="Dummy">${attributes}</instance_attributes></template>`;
});
const LARGE = cibWith({ resources: templates.join('') }).replace(/validate-with="[^"]*"/, 'validate-with="none"');

/** The same membership, noting how long the messages are that go through it. */
function counted(membership: Membership, sent: number[]): Membership {
  const join: Membership['join'] = async (name, listener) => {
    const group = await membership.join(name, listener);
    const send = (message: Buffer) => {
      sent.push(message.length);
      group.send(message);
    };
    return { backlog: 0, leave: () => group.leave(), send };
  };
  return Object.assign(Object.create(membership) as Membership, { join });
}

t.test('a node that comes without a CIB gets a large one at once, and others send it once', async (t) => {
  const timeline = new Timeline();
  const random = new Random(1);
  const fake = new FakeMembership(timeline, random, NODES);
  const sent: number[] = [];
  const start = async (id: number, disk: Disk) => {
    const host = new Host(timeline);
    fake.start(id, host);
    const starting = startCib(host, random, disk, 'boot', counted(fake.connect(id, id), sent), id, () => {});
    await timeline.play(2000);
    return starting;
  };
  for (const id of [1, 2]) {
    const disk = new Disk();
    disk.put('/var/lib/pacemaker/cib/cib.xml', LARGE);
    await start(id, disk);
  }
  sent.length = 0;
  const newcomer = await start(3, new Disk());
  const answer = newcomer.ask({ operation: 'query', xpath: '//template[@id="t3999"]' });
  await timeline.play(10);
  t.match(await answer, { text: /<template id="t3999"/ });
  t.ok(sent.length < 20, `${sent.length} messages`);
  t.ok(Math.max(...sent) < LARGE.length / 5, 'it is compressed');
});
