/** Turns the nodes' files into the cluster's first set of secrets. See docs/design/secrets.md. */
import { outdatedNodes } from '../../../cib/document/outdated-secrets.js';
import type { SecretRequest, StoredSecret } from '../../../cib/operations/request.js';
import { SECRET } from '../../../cib/options/secrets.js';
import { groupBy } from '../../../cib/order/lists.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';

/** The secrets in each node's files, by node name. */
export type Offers = ReadonlyMap<string, readonly StoredSecret[]>;

const FAILURE = "Cannot import the nodes' secrets";

const usesSecrets = (cib: Element): boolean =>
  cib.child('configuration')?.some((pair) => pair.get('value') === SECRET) === true;

/**
 * @param absent the configured nodes that have made no offer
 * @returns the union of the offers, or the question that an operator must answer first
 */
export function mergeOffers(
  offers: Offers,
  absent: readonly string[],
  cib: Element,
  { from }: Pick<SecretRequest, 'from'>,
): StoredSecret[] | CibError {
  if (from !== undefined && !offers.has(from))
    return new CibError('ENXIO', `${FAILURE} from '${from}': expected one of ${[...offers.keys()].sort().join(', ')}`);
  const copies = [...offers].flatMap(([node, secrets]) => secrets.map((secret) => ({ node, secret })));
  if (from === undefined && absent.length > 0 && copies.length > 0 && usesSecrets(cib))
    return new CibError('EBUSY', `${FAILURE} without ${absent.join(', ')}, whose files may be the newest`, {}, [
      'Start the cluster there, or name a node whose files are right: cibsecret sync --from NODE',
    ]);
  const current = copies.filter(
    ({ node, secret }) => node === from || !outdatedNodes(cib, secret.resource).includes(node),
  );
  const merged: StoredSecret[] = [];
  const disputes: string[] = [];
  for (const [subject, all] of groupBy(current, ({ secret }) => `${secret.name} of ${secret.resource}`)) {
    const preferred = all.filter(({ node }) => node === from);
    const sides = [...groupBy(preferred.length > 0 ? preferred : all, ({ secret }) => secret.value).values()];
    const names = sides.map((side) =>
      side
        .map(({ node }) => node)
        .sort()
        .join(', '),
    );
    if (sides.length > 1) disputes.push(`${subject} has one value on ${names.sort().join(', and another on ')}`);
    else merged.push(sides[0]![0]!.secret);
  }
  if (disputes.length === 0) return merged;
  const advice = 'Compare them with `cibsecret get` on those nodes, and then run: cibsecret sync --from NODE';
  return new CibError('EEXIST', `${FAILURE}, because they differ`, {}, [...disputes, advice]);
}
