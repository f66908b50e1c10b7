/** Recognises reports that people paste where a configuration is expected. */

const STATUS = /^[ \t]*(?:Cluster Summary:|(?:\* )?(?:Current DC|Stack):|Full [Ll]ist of [Rr]esources:)/m;
const PCS_CONFIG =
  /^[ \t]*(?:Corosync Nodes:|Pacemaker Nodes:|Resource: \S+ \(class=|(?:Location|Order|Ordering|Colocation) Constraints:)/m;

/** @param text input that failed to parse */
export function pastedReportAdvice(text: string): string | undefined {
  const source = STATUS.test(text)
    ? 'a status report'
    : PCS_CONFIG.test(text)
      ? 'the output of `pcs config`'
      : undefined;
  return (
    source && `this is ${source}, which cannot be loaded: use the XML from \`pcs cluster cib\` or \`cibadmin --query\``
  );
}
