<%@ page session="false" %><%@ taglib prefix="c" uri="http://java.sun.com/jsp/jstl/core" %><%@ taglib prefix="s" uri="http://www.springframework.org/tags"
%><c:forEach var="item" items="${items}">[<c:out value="${item}"/>]</c:forEach><s:url value="/x"/><% var words = java.util.List.of("!"); %><%= words.getFirst() %>
