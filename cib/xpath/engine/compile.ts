/** Turns an expression into a function of the context, for one document. */
import { compare } from './compare.js';
import { type Chain, type Expression, type Operator, reads } from './expression.js';
import type { Arguments } from './functions.js';
import { compileJoin } from './join.js';
import { compilePath } from './paths.js';
import { InvalidXpath } from './tokens.js';
import type { Tree } from './tree.js';
import { booleanOf, type Evaluator, inDocumentOrder, NodeSet, numberOf, type Value } from './values.js';

/** A part that does not depend on the context, such as an absolute path in a predicate, is evaluated only once. */
export function compile(expression: Expression, tree: Tree): Evaluator {
  const evaluate = compileUncached(expression, tree);
  if (reads(expression, 'node') || reads(expression, 'position')) return evaluate;
  let value: Value | undefined;
  return (context) => {
    value ??= evaluate(context);
    return value;
  };
}

function compileUncached(expression: Expression, tree: Tree): Evaluator {
  switch (expression.kind) {
    case 'constant':
      return () => expression.value;
    case 'path':
      return compilePath(expression, tree, (part) => compile(part, tree));
    case 'chain':
      return compileChain(expression, tree);
    case 'negation': {
      const operand = compile(expression.operand, tree);
      return (context) => {
        tree.spend(1);
        return -numberOf(tree, operand(context));
      };
    }
    case 'call': {
      const operands = expression.operands.map((operand) => compile(operand, tree));
      return (context) => {
        tree.spend(1 + operands.length);
        const values = operands.map((operand) => operand(context));
        return expression.function.call(tree, values as unknown as Arguments, context);
      };
    }
    case 'invalid':
      return () => {
        throw new InvalidXpath(expression.fault);
      };
  }
}

function compileChain(chain: Chain, tree: Tree): Evaluator {
  const [link] = chain.rest;
  const join = link?.operator === '=' && compileJoin(chain.first, link.operand, tree, (part) => compile(part, tree));
  const first = join || compile(chain.first, tree);
  const rest = chain.rest
    .slice(join ? 1 : 0)
    .map(({ operator, operand }) => ({ operator, operand: compile(operand, tree) }));
  return (context) => {
    tree.spend(rest.length);
    let value = first(context);
    for (const { operator, operand } of rest) {
      if (operator === 'or') value = booleanOf(value) || booleanOf(operand(context));
      else if (operator === 'and') value = booleanOf(value) && booleanOf(operand(context));
      else value = apply(tree, operator, value, operand(context));
    }
    return value;
  };
}

function apply(tree: Tree, operator: Exclude<Operator, 'or' | 'and'>, left: Value, right: Value): Value {
  switch (operator) {
    case '|':
      return new NodeSet(inDocumentOrder(tree, (left as NodeSet).nodes.concat((right as NodeSet).nodes)));
    case '+':
      return numberOf(tree, left) + numberOf(tree, right);
    case '-':
      return numberOf(tree, left) - numberOf(tree, right);
    case '*':
      return numberOf(tree, left) * numberOf(tree, right);
    case 'div':
      return numberOf(tree, left) / numberOf(tree, right);
    case 'mod':
      return numberOf(tree, left) % numberOf(tree, right);
    default:
      return compare(tree, operator, left, right);
  }
}
