import t from 'tap';
import { Element } from '../../../../cib/xml/element.js';
import { HistoryBatch } from '../../../../daemon/controller/operations/batch.js';

function batching() {
  const writes: string[] = [];
  let time = 0;
  const batch = new HistoryBatch(
    (resources) => writes.push(resources.map((each) => each.get('text')).join(', ')),
    () => time,
  );
  /** @param text RESOURCE TASK pending|RESULT */
  const add = (text: string, now = 0) => {
    time = now;
    const [id = '', task = '', result] = text.split(' ');
    const entry = {
      id: `${id}_last_0`,
      operation: task,
      'transition-key': task,
      'op-status': result === 'pending' ? '-1' : '0',
    };
    batch.add(new Element('lrm_resource', { id, text }, [new Element('lrm_rsc_op', entry)]));
    batch.flushIfDue(now);
  };
  const finishWrite = (now: number) => {
    time = now;
    batch.written(writes.length);
  };
  return { batch, writes, add, finishWrite };
}

t.test('quick operations share one write, as soon as the last has ended', async (t) => {
  const { batch, writes, add } = batching();
  for (const text of ['a start pending', 'b start pending', 'b start ok', 'a start ok']) add(text);
  t.same(writes, ['a start ok, b start ok']);
  t.equal(batch.deadline, undefined);
});

t.test('a slow operation is recorded as pending, and hardly delays the results of others', async (t) => {
  const { batch, writes, add, finishWrite } = batching();
  add('a start pending');
  add('b start pending', 5);
  t.equal(batch.deadline, 50);
  add('b start ok', 8);
  t.equal(batch.deadline, 18);
  batch.flushIfDue(18);
  finishWrite(20);
  add('a start ok', 900);
  t.same(writes, ['a start pending, b start ok', 'a start ok']);
});

t.test('no result is hidden by a later update of its resource', async (t) => {
  const { batch, writes, add } = batching();
  for (const text of ['b start pending', 'a monitor failed', 'a monitor ok', 'a stop pending', 'a monitor failed'])
    add(text);
  batch.flush();
  t.same(writes, ['b start pending, a monitor failed', 'a monitor ok', 'a stop pending', 'a monitor failed']);
});

t.test('the pending entry of a probe waits longer, but does not delay that of a start', async (t) => {
  const { batch, add } = batching();
  add('a monitor pending');
  t.equal(batch.deadline, 500);
  add('b start pending', 100);
  t.equal(batch.deadline, 150);
});

t.test('results that come during a write share the next', async (t) => {
  const { writes, add, finishWrite } = batching();
  for (const text of ['a start ok', 'b start ok', 'c start ok']) add(text);
  finishWrite(5);
  t.same(writes, ['a start ok', 'b start ok, c start ok']);
});

t.test('after a slow write a result waits longer for others, up to a limit', async (t) => {
  for (const [writeMs, delayMs] of [
    [1, 10],
    [80, 160],
    [5000, 500],
  ] as const) {
    const { batch, add, finishWrite } = batching();
    add('a monitor ok');
    finishWrite(writeMs);
    for (const text of ['b monitor ok', 'c monitor ok']) add(text, writeMs);
    t.equal(batch.deadline, writeMs + delayMs);
  }
});
