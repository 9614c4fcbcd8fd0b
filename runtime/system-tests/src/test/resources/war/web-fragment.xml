<web-fragment xmlns="http://xmlns.jcp.org/xml/ns/javaee" version="3.1">
  <servlet><servlet-name>fragment</servlet-name><servlet-class>shop.Where</servlet-class></servlet>
  <servlet-mapping><servlet-name>fragment</servlet-name><url-pattern>/fragment</url-pattern></servlet-mapping>
</web-fragment>
