// Stand-ins for the packages that the generated client imports, so that it compiles without pub.dev.
// They send requests and compare models. None of them takes part in decoding.

class DeepCollectionEquality {
  const DeepCollectionEquality();
  external bool equals(a, b);
}

class DateFormat {
  DateFormat(String pattern);
  String format(DateTime date) => date.toIso8601String().substring(0, 10);
}

class Client {
  dynamic send;
}

class ClientException implements Exception {}

class Response {
  static dynamic fromStream;
  dynamic body, bodyBytes, headers, statusCode;
}

class MultipartFile {
  dynamic finalize, length;
}

class MultipartRequest {
  dynamic fields, files, headers;
}

dynamic AbortableRequest, AbortableMultipartRequest, AbortableStreamedRequest;
