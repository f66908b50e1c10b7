import { isIPv4, isIPv6 } from 'node:net';
import { booleanValue } from '../../cib/options/boolean.js';
import type { Parameter, Scalar } from './model.js';

/** Validates and normalizes a parameter value. Problems are added to `errors`. */
export function validateValue(parameter: Parameter, given: unknown, errors: string[]): Scalar {
  const value = given == null ? '' : String(given);
  const reportError = (problem: string) => void errors.push(`${parameter.name}=${value} ${problem}`);
  switch (parameter.type) {
    case '':
    case 'string':
      break;
    case 'boolean': {
      const truth = booleanValue(value || 'false');
      if (truth === undefined && !parameter.isFromAgent) reportError('is not a boolean: expected true or false');
      return truth ?? value;
    }
    case 'integer':
      if (!INTEGER.test(value)) reportError('is not an integer');
      break;
    case 'resource':
      if (!/^[a-z0-9_#$-][^\s=]*$/i.test(value)) reportError('invalid resource identifier');
      break;
    case 'enum':
      return oneOf(parameter.values, value, reportError);
    case 'select':
      return parameter.values == null ? value : oneOf(parameter.values, value, reportError);
    case 'ip_address':
      if (!isAddress(value)) reportError('is not an IP address');
      break;
    case 'ip_network':
      if (!isNetwork(value)) reportError('is not a valid IP network');
      break;
    case 'port':
      if (!INTEGER.test(value)) reportError('is not a valid port');
      else if (Number(value) < 0 || Number(value) > 65535) reportError('is out of port range');
      break;
    case 'email':
      if (!/^[^@]+@[^@]+/.test(value)) reportError('is not a valid email address');
      break;
    default:
      if (!parameter.isFromAgent) reportError(`is unknown type ${parameter.type}`);
  }
  return value;
}

const INTEGER = /^\s*[+-]?(0[xX][0-9a-fA-F]+|0[oO][0-7]+|0[bB][01]+|[1-9][0-9]*|0+)\s*$/;

const isAddress = (value: string): boolean => isIPv4(value) || (isIPv6(value) && !value.includes('%'));

function isNetwork(value: string): boolean {
  const [address = '', bits, ...more] = value.split('/');
  return isAddress(address) && more.length === 0 && (bits === undefined || /^\d+$/.test(bits));
}

function oneOf(values: unknown, value: string, reportError: (problem: string) => void): string {
  if (values == null) {
    reportError('enum without list of values');
    return value;
  }
  const known = Array.isArray(values) ? values.map(String) : String(values).split(/[\s,]+/);
  const found = known.find((one) => one.toLowerCase() === value.toLowerCase());
  if (found === undefined) reportError(`does not match '${known.join('|')}'`);
  return found ?? value;
}
