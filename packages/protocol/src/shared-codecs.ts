/** Codecs of the records that requests and txns have in common. */
import { readAclList, writeAclList } from './acl.js';
import type { Codec } from './codec.js';
import { OpCode } from './opcode.js';
import type { SetAclRequest, SetDataRequest } from './requests.js';

export const setDataCodec: Codec<SetDataRequest> = {
  read: (reader) => ({ type: OpCode.setData, path: reader.string(), data: reader.buffer(), version: reader.int() }),
  write(writer, record) {
    writer.string(record.path);
    writer.buffer(record.data);
    writer.int(record.version);
  },
};

export const setAclCodec: Codec<SetAclRequest> = {
  read: (reader) => ({ type: OpCode.setACL, path: reader.string(), acl: readAclList(reader), version: reader.int() }),
  write(writer, record) {
    writer.string(record.path);
    writeAclList(writer, record.acl);
    writer.int(record.version);
  },
};
