// @ts-check
/** Gives each of ten customers a service. A second run changes nothing, and a name that is taken off the list is removed. */
import { open } from 'metronome';

const CUSTOMERS = Array.from({ length: 10 }, (_, index) => `c${index + 1}`);

/** The ids begin with `customer-`, which is how this program finds its own. */
const SERVICE = `
primitive \${ID}-address ocf:metronome:Dummy op monitor interval=30s
primitive \${ID}-site ocf:metronome:Dummy description=\${TITLE} op monitor interval=30s
group \${ID} \${ID}-address \${ID}-site
`;

const cluster = await open();
try {
  const transaction = await cluster.transaction();
  const wanted = new Map(CUSTOMERS.map((name) => [`customer-${name}`, `The shop of ${name}`]));
  // An empty list of selectors deletes nothing. What an operator has stopped or moved stays so.
  for (const [ID, TITLE] of wanted)
    await transaction.apply(SERVICE, { vars: { ID, TITLE }, selectors: [], keepOperations: true });
  for (const { id } of await cluster.get('services'))
    if (id.startsWith('customer-') && !wanted.has(id)) await transaction.delete(id, { recursive: true });

  const plan = await transaction.plan();
  for (const { change, kind, id } of plan.changes) console.log(change, kind, id);
  const { changed } = await transaction.commit({ ifPlan: plan.plan_id, follow: true, comment: 'provision customers' });
  console.log(changed ? 'changed' : 'unchanged');
} finally {
  await cluster.close();
}
