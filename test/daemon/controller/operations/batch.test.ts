import t from 'tap';
import { Element } from '../../../../cib/xml/element.js';
import { HistoryBatch } from '../../../../daemon/controller/operations/batch.js';

function batching() {
  const writes: string[] = [];
  const batch = new HistoryBatch((resources) => writes.push(resources.map((each) => each.get('text')).join(', ')));
  /** @param text RESOURCE TASK pending|RESULT */
  const add = (text: string, now = 0) => {
    const [id = '', task = '', result] = text.split(' ');
    const entry = { id: `${id}_last_0`, 'transition-key': task, 'op-status': result === 'pending' ? '-1' : '0' };
    batch.add(new Element('lrm_resource', { id, text }, [new Element('lrm_rsc_op', entry)]));
    batch.proceed(now);
  };
  return { batch, writes, add };
}

t.test('quick operations share one write, as soon as the last has ended', async (t) => {
  const { batch, writes, add } = batching();
  for (const text of ['a start pending', 'b start pending', 'b start ok', 'a start ok']) add(text);
  t.same(writes, ['a start ok, b start ok']);
  t.equal(batch.deadline, undefined);
});

t.test('a slow operation is recorded as pending, and hardly delays the results of others', async (t) => {
  const { batch, writes, add } = batching();
  add('a start pending');
  add('b start pending', 5);
  t.equal(batch.deadline, 50);
  add('b start ok', 8);
  t.equal(batch.deadline, 18);
  batch.proceed(18);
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
