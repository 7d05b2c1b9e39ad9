import { expect, test } from 'vitest';
import { decodeMemberRecord, decodeOwnerRecord } from '../src/formats/partition-records.js';

test('the records of partitions are read in format 1, and in no later one', () => {
  expect(decodeMemberRecord('{"format":1,"partitions":["a"]}')).toEqual(['a']);
  expect(decodeOwnerRecord('{"format":1,"id":"x","data":5}')).toEqual({ id: 'x', data: 5 });
  expect(decodeMemberRecord('{"format":2,"partitions":["a"]}')).toBeUndefined();
  expect(decodeOwnerRecord('{"format":2,"id":"x","data":5}')).toBeUndefined();
});
