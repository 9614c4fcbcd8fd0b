package io.lazuli.storage.workflow.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import java.util.Map;

/** Reads what clients and workers send. Unknown fields are dropped, because no limit would count them. */
final class Messages {

    /** Rows and items add a few levels, and protocol buffers read at most 100. */
    private static final int MAX_DEPTH = 24;

    private Messages() {}

    static <Q extends Message> Q read(Parser<Q> parser, ByteString bytes) throws InvalidProtocolBufferException {
        CodedInputStream input = bytes.newCodedInput();
        input.setRecursionLimit(MAX_DEPTH);
        return DiscardUnknownFieldsParser.wrap(parser).parseFrom(input);
    }

    /**
     * A worker would send a refused answer again and again. So texts that are no UTF-8 are mended, as JavaScript writes them for
     * half a surrogate pair, and a long chain of causes is cut.
     */
    static <Q extends Message> Q readAnswer(Parser<Q> parser, ByteString bytes) throws InvalidProtocolBufferException {
        try {
            return read(parser, bytes);
        } catch (InvalidProtocolBufferException unreadable) {
            return read(parser, mended(parser.parseFrom(ByteString.EMPTY).getDescriptorForType(), bytes, 0));
        }
    }

    private static ByteString mended(Descriptor type, ByteString bytes, int depth) throws InvalidProtocolBufferException {
        UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();
        for (Map.Entry<Integer, UnknownFieldSet.Field> given : UnknownFieldSet.parseFrom(bytes).asMap().entrySet()) {
            FieldDescriptor known = type.findFieldByNumber(given.getKey());
            FieldDescriptor.Type kind = known == null ? FieldDescriptor.Type.BYTES : known.getType();
            if (kind != FieldDescriptor.Type.STRING && kind != FieldDescriptor.Type.MESSAGE) {
                fields.addField(given.getKey(), given.getValue());
            } else if (kind == FieldDescriptor.Type.STRING || depth < MAX_DEPTH) {
                UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
                for (ByteString value : given.getValue().getLengthDelimitedList()) {
                    field.addLengthDelimited(kind == FieldDescriptor.Type.STRING ? ByteString.copyFromUtf8(value.toStringUtf8())
                            : mended(known.getMessageType(), value, depth + 1));
                }
                fields.addField(given.getKey(), field.build());
            }
        }
        return fields.build().toByteString();
    }
}
