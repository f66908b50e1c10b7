import t from 'tap';
import { type Occasion, triggerOf } from '../../../../tools/report/incidents/trigger.js';

function causeOf(reason: string, at: number): string {
  const facts = [{ kind: 'attribute', at: 990, name: 'fail-count-a#start_0', target: 'node2', value: undefined }];
  const occasion = {
    facts,
    previous: { at: 1000 },
    transition: { at, reasons: [reason] },
    decision: { previousRevision: '0.1', configuration: { revision: '0.1' } },
    change: {},
  };
  return triggerOf(occasion as unknown as Occasion).cause.kind;
}

t.test('an attribute that reached the CIB only after the previous transition is the cause', async (t) => {
  t.equal(causeOf('Transient attribute change', 1100), 'attribute');
  t.equal(causeOf('Recheck timer', 1100), 'unknown');
  t.equal(causeOf('Transient attribute change', 60_000), 'unknown');
});
